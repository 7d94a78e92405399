/** Assertions of conformance cases about reaping: the server deletes empty containers and expired TTL nodes, and only while they are due. */
import { setTimeout as sleep } from 'node:timers/promises'
import {
  CreateMode,
  ErrorCode,
  errorName,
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

/** A server that reaps at a limited rate, as Apache does, needs longer for these than the suite needs to replace them. */
const replacedContainers = 60

/** SERVICE-61: replaces empty containers by persistent znodes, as soon as the target has begun to reap them. */
export async function replaceContainers(
  parent: string,
  from: CaseClient,
  options: ReapingOptions,
): Promise<void> {
  const send = async (request: Request, ...allowed: readonly number[]): Promise<Reply> => {
    const reply = await from.askAside(request)
    if (reply !== undefined && [ErrorCode.Ok, ...allowed].includes(reply.err)) return reply
    const answer = reply === undefined ? 'nothing' : errorName(reply.err)
    throw new DeviationError(
      'SERVICE-61',
      `cannot-replace ${request.op} ${answer}`,
      `${request.op} below ${parent} returns ${answer}`,
    )
  }
  const empty = async (paths: readonly string[]): Promise<void> => {
    const container = { data: Buffer.alloc(0), acl: openAcl, flags: CreateMode.container }
    for (const path of paths)
      await Promise.all([
        send({ op: 'createContainer', path, ...container }),
        send(creation(`${path}/child`)),
      ])
    // They all become due at once, so that one search finds them all.
    await send({
      op: 'multi',
      ops: paths.map((path) => ({ op: 'delete', path: `${path}/child`, version: -1 })),
    })
  }
  const countChildren = async (): Promise<number> => {
    const { result } = await send({ op: 'getChildren', path: parent, watch: false })
    return result?.op === 'getChildren' ? result.children.length : 0
  }
  const paths = Array.from({ length: replacedContainers }, (_, at) => `${parent}/${at}`)
  await empty(paths)
  await waitUntil(
    async () => (await countChildren()) < paths.length || undefined,
    2 * options.checkInterval + tolerance,
    5,
  )
  await Promise.all(
    paths.flatMap((path) => [
      send({ op: 'delete', path, version: -1 }, ErrorCode.NoNode),
      send(creation(path)),
    ]),
  )
  // Only a later search can find this container, so the earlier one has ended when it is gone.
  await empty([`${parent}/last`])
  await untilReaped(`${parent}/last`, options)
  // The client's server may lag behind the one that has shown the deletion. After a write, it doesn't.
  await send({ op: 'delete', path: `${parent}/last`, version: -1 }, ErrorCode.NoNode)
  const lost = paths.length - (await countChildren())
  if (lost > 0)
    throw new DeviationError(
      'SERVICE-61',
      'replacement-reaped',
      `${lost} of ${paths.length} persistent znodes below ${parent} are gone, although no client has deleted them`,
      ['a znode that has replaced a container stays'],
      'a znode that has replaced a container is reaped',
    )
}
