/** Waits for the target to delete containers and TTL nodes, and checks that it deletes no container with a child. */
import { setTimeout as sleep } from 'node:timers/promises'
import { CreateMode, ErrorCode, openAcl, type Stat } from '../../../../spec/vocabulary/index.js'
import type { CaseClient } from '../case-client.js'
import { DeviationError } from './deviation.js'
import { isOverdue, type OverdueOptions } from './overdue.js'
import { creation } from '../suite-root.js'

export interface ReapingOptions extends OverdueOptions {
  /** A znode's Stat as another client sees it; undefined if it doesn't exist. */
  readonly statOf: (path: string) => Promise<Stat | undefined>
  /** How often the target looks for znodes to delete, in milliseconds. */
  readonly checkInterval: number
}

/** SERVICE-60: waits until a znode is gone that may be reaped. */
export async function untilReaped(path: string, options: ReapingOptions): Promise<void> {
  const began = performance.now()
  const isGone = async () => (await options.statOf(path)) === undefined
  while (!(await isGone())) {
    const time = Math.round(performance.now() - began)
    if (await isOverdue(time - 2 * options.checkInterval, isGone, options))
      throw new DeviationError('SERVICE-60', `${path} may be reaped, and still exists after ${time} ms`)
    await sleep(20)
  }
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
      throw new DeviationError('SERVICE-61', `${child} was created, and is gone before a client deletes it`)
  }
}
