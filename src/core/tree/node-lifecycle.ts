/**
 * Finds the znodes that the server deletes: ephemerals by session, containers and TTL nodes (TREE-23, TREE-43, TREE-85 to
 * TREE-87).
 */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { kindOf, type TtlOptions } from './ephemeral-owner.js'
import type { Znode } from './znode.js'

const noPaths: ReadonlySet<string> = new Set()

export class NodeLifecycle {
  readonly owned = new Map<SessionId, Set<string>>()
  readonly containers = new Set<string>()
  readonly ttlNodes = new Set<string>()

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
        this.containers.add(path)
        return
      case 'ttl':
        this.ttlNodes.add(path)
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
        this.containers.delete(path)
        return
      case 'ttl':
        this.ttlNodes.delete(path)
    }
  }

  /** TREE-23: the owner that a Stat shows: a session's id, or 0 also for containers and TTL nodes. */
  shownOwner({ ephemeralOwner }: Znode): bigint {
    return kindOf(ephemeralOwner, this.options) === 'ephemeral' ? ephemeralOwner : 0n
  }

  ownedBy(session: SessionId): ReadonlySet<string> {
    return this.owned.get(session) ?? noPaths
  }

  private own(path: string, node: Znode): void {
    const owner = node.ephemeralOwner
    let paths = this.owned.get(owner)
    if (paths === undefined) this.owned.set(owner, (paths = new Set()))
    paths.add(path)
  }

  private disown(path: string, { ephemeralOwner }: Znode): void {
    const paths = this.owned.get(ephemeralOwner)
    if (paths?.delete(path) && paths.size === 0) this.owned.delete(ephemeralOwner)
  }
}
