/**
 * Finds the znodes that the server deletes: ephemerals by session, containers and TTL nodes (TREE-23, TREE-43, TREE-85 to
 * TREE-87).
 */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { type ReadonlyTextSet, TextSet } from '../../base/collections/text-map.js'
import { kindOf, type TtlOptions } from './ephemeral-owner.js'
import type { Znode } from './znode.js'

const noPaths: ReadonlyTextSet = new TextSet()

export class NodeLifecycle {
  readonly owned = new Map<SessionId, TextSet>()
  /** These two have ids, so that a search for due znodes looks up no path. */
  readonly containers = new Set<number>()
  readonly ttlNodes = new Set<number>()

  constructor(private readonly options: TtlOptions) {}

  /** A transaction creates a znode, or a snapshot has it. */
  created(path: string, node: Znode): void {
    switch (kindOf(node.ephemeralOwner, this.options)) {
      case 'persistent':
        return
      case 'ephemeral':
        this.own(path, node)
        return
      case 'container':
        this.containers.add(node.id)
        return
      case 'ttl':
        this.ttlNodes.add(node.id)
    }
  }

  /** A client, its session's end, or the server itself deletes a znode. */
  deleted(path: string, node: Znode): void {
    switch (kindOf(node.ephemeralOwner, this.options)) {
      case 'persistent':
        return
      case 'ephemeral':
        this.disown(path, node)
        return
      case 'container':
        this.containers.delete(node.id)
        return
      case 'ttl':
        this.ttlNodes.delete(node.id)
    }
  }

  /** TREE-23: the owner that a Stat shows: a session's id, or 0 also for containers and TTL nodes. */
  shownOwner({ ephemeralOwner }: Znode): bigint {
    return kindOf(ephemeralOwner, this.options) === 'ephemeral' ? ephemeralOwner : 0n
  }

  ownedBy(session: SessionId): ReadonlyTextSet {
    return this.owned.get(session) ?? noPaths
  }

  private own(path: string, node: Znode): void {
    const owner = node.ephemeralOwner
    let paths = this.owned.get(owner)
    if (paths === undefined) this.owned.set(owner, (paths = new TextSet()))
    paths.add(path)
  }

  private disown(path: string, { ephemeralOwner }: Znode): void {
    const paths = this.owned.get(ephemeralOwner)
    if (paths?.delete(path) && paths.size === 0) this.owned.delete(ephemeralOwner)
  }
}
