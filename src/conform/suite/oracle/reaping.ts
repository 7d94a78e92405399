/** Assertions of conformance cases about reaping: the server deletes empty containers and expired TTL nodes, and never a container with a child. */
import { setTimeout as sleep } from 'node:timers/promises'
import {
  CreateMode,
  ErrorCode,
  openAcl,
  type Reply,
  type Request,
  type Stat,
} from '../../../../spec/vocabulary/index.js'
import type { CaseClient } from '../case-client.js'
import { DeviationError } from './deviation.js'
import { isOverdue, type OverdueOptions, tolerance } from './overdue.js'
import type { Period } from './unknown-times.js'
import type { Feature } from '../target/target.js'
import { waitUntil } from '../wait-until.js'
import { creation } from '../suite-root.js'
import { masked } from './failure-code.js'

export interface ReapingOptions extends OverdueOptions {
  /** A znode's Stat as another client sees it; undefined if it doesn't exist. */
  readonly statOf: (path: string) => Promise<Stat | undefined>
  /** How often the target looks for znodes to delete, in milliseconds. */
  readonly checkInterval: number
}

/** How much the clocks of an ensemble's servers may differ, in milliseconds. */
const skew = 500

/**
 * SERVICE-60, TREE-87: waits until a znode is gone that may be reaped.
 * @param endOfLife when its time to live ends, if it has one
 */
export async function untilReaped(path: string, options: ReapingOptions, endOfLife?: Period): Promise<void> {
  const due = Math.max(Date.now(), endOfLife?.to ?? 0)
  const isGone = async () => (await options.statOf(path)) === undefined
  while (!(await isGone())) {
    const time = Date.now() - due
    if (await isOverdue(time - 2 * options.checkInterval, isGone, options))
      throw new DeviationError(
        'SERVICE-60',
        `not-reaped ${masked(path)}`,
        `${path} may be reaped, and still exists after ${time} ms`,
      )
    await sleep(20)
  }
  const early = (endOfLife?.from ?? 0) - Date.now()
  if (early > skew)
    throw new DeviationError(
      'TREE-87',
      'reaped-early',
      `${path} is gone ${early} ms before its time to live ends`,
      ['it stays for its time to live, counted from its mtime'],
      'TTL nodes are reaped too early',
    )
}

/** Whether a target soon reaps a used container or an expired TTL node below a znode. It may have ignored the setting for that. */
export async function reapsOften(
  ask: (request: Request) => Promise<Reply>,
  root: string,
  offers: (feature: Feature) => boolean,
): Promise<boolean> {
  const [container, expiring] = [`${root}/container`, `${root}/expiring`]
  const common = { data: Buffer.alloc(0), acl: openAcl }
  const created: string[] = []
  const create = async (request: Request & { path: string }) => {
    if ((await ask(request)).err === ErrorCode.Ok) created.push(request.path)
  }
  if (offers('ttl'))
    await create({ op: 'createTTL', path: expiring, ...common, flags: CreateMode.persistentWithTTL, ttl: 1n })
  if (offers('containers'))
    await create({ op: 'createContainer', path: container, ...common, flags: CreateMode.container })
  await ask(creation(`${container}/child`))
  await ask({ op: 'delete', path: `${container}/child`, version: -1 })
  const isGone = async (path: string) =>
    (await ask({ op: 'exists', path, watch: false })).err === ErrorCode.NoNode
  const isOneGone = async () => (await Promise.all(created.map(isGone))).includes(true) || undefined
  return (await waitUntil(isOneGone, tolerance, 20)) ?? false
}

/** The number of the target's checks during which a container is filled and emptied. */
const checks = 10

/** SERVICE-61: fills a container and empties it, again and again. It may be reaped while it is empty, and never with its child. */
export async function refill(path: string, from: CaseClient, checkInterval: number): Promise<void> {
  const container = { data: Buffer.alloc(0), acl: openAcl, flags: CreateMode.container }
  const child = `${path}/child`
  const until = performance.now() + checks * checkInterval
  while (performance.now() < until && !from.client.isClosed) {
    const filled = await from.requestAside(creation(child))
    if (filled?.err === ErrorCode.NoNode)
      await from.requestAside({ op: 'createContainer', path, ...container })
    else if ((await from.requestAside({ op: 'delete', path: child, version: -1 }))?.err === ErrorCode.NoNode)
      throw new DeviationError(
        'SERVICE-61',
        `child-reaped ${masked(child)}`,
        `${child} was created, and is gone before a client deletes it`,
      )
  }
}
