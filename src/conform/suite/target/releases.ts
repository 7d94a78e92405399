/** The differences between Apache 3.8 and 3.9 that clients can see. `probe.ts` detects each on the server under test, and the oracle then expects it. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ErrorCode, openAcl, Perms, type Request, WatcherType } from '../../../../spec/vocabulary/index.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import type { Client } from '../../../client/recording-client.js'
import { askWithin } from '../ask-within.js'
import { maxNotificationDelay } from '../oracle/output-comparison.js'
import { creation } from '../suite-root.js'
import { connect, disconnect } from '../suite-sessions.js'
import { holdsWithin } from '../wait-until.js'
import type { Address, Feature } from './target.js'
import type { Measurements } from './behaviours.js'

/** The release whose behaviour the target follows. */
export type Release = '3.8' | '3.9'

export const releases: readonly Release[] = ['3.8', '3.9']

export interface Behaviour {
  /** WATCHER-37: notifications contain the write's zxid. */
  readonly tellsZxid: boolean
  /** WATCHER-12: a watch of each mode on a path. */
  readonly keepsWatchesByMode: boolean
  /** WATCHER-53: despite separate modes, a check or removal of data or child watches finds a persistent one too, as in 3.8. */
  readonly findsAnyWatch: boolean
  /** WATCHER-54: removing a data or child watch removes that half of a persistent watch. */
  readonly removesHalves: boolean
  /** WATCHER-67: the notifications of `setWatches` need READ. */
  readonly missedNeedsRead: boolean
  /** TREE-72: `exists` needs READ. */
  readonly existsNeedsRead: boolean
  /** TREE-82: a `create2` in a multi answers the Stat. */
  readonly multiKeepsTypes: boolean
  /** ACL-43: an `ip` entry may have an IPv6 address. */
  readonly takesIpv6: boolean
}

/** The behaviour of a release line's last patch. */
export function behaviourOf(release: Release): Behaviour {
  const isLater = release === '3.9'
  return {
    tellsZxid: isLater,
    keepsWatchesByMode: isLater,
    findsAnyWatch: false,
    removesHalves: false,
    missedNeedsRead: true,
    existsNeedsRead: true,
    multiKeepsTypes: true,
    takesIpv6: isLater,
  }
}

const data = new Uint8Array()

const hidden = [{ perms: Perms.ALL & ~Perms.READ, id: { scheme: 'world', id: 'anyone' } }]

/**
 * Detects each behaviour by experiment, and omits those that the server's features don't show. Throws `NoAnswer` if an available operation has no reply.
 * @param root a znode of the suite's own @param isMissing whether the target lacks one of some features
 */
export async function detectBehaviour(
  address: Address,
  root: string,
  isMissing: (...features: Feature[]) => boolean,
  replyTimeout: number,
  measured: Measurements,
  variant?: Variant,
): Promise<Partial<Behaviour>> {
  const read = (['getData', 'exists'] as const).find((op) => !isMissing(op))
  if (isMissing('create') || read === undefined || (isMissing('setData') && isMissing('delete'))) return {}
  const client = await connect(address, undefined, replyTimeout)
  const ask = (request: Request) => askWithin(client, request, replyTimeout)
  const path = `${root}/release`
  await ask(creation(path))
  if (!isMissing('persistentWatches')) await ask({ op: 'addWatch', path, mode: 0 })
  await ask({ op: read, path, watch: true })
  const update = { op: 'setData', path, data, version: -1 } as const
  const replacement = [{ op: 'delete', path, version: -1 } as const, creation(path)]
  for (const change of isMissing('setData') ? replacement : [update, update]) await ask(change)
  const findsData = async (op: 'checkWatches' | 'removeWatches') =>
    !isMissing('removeWatches') && (await ask({ op, path, type: WatcherType.data })).err === ErrorCode.Ok
  const isFound = await findsData('checkWatches')
  const isRemoved = isFound && (await findsData('removeWatches')) && !(await findsData('checkWatches'))
  await ask(creation(`${path}/hidden`, '', hidden))
  const existsNeedsRead = isMissing('exists')
    ? undefined
    : (await ask({ op: 'exists', path: `${path}/hidden`, watch: false })).err === ErrorCode.NoAuth
  if (!isMissing('setWatches')) {
    await ask(creation(`${path}/readable`))
    const existWatches = [`${path}/hidden`, `${path}/readable`]
    await ask({ op: 'setWatches', relativeZxid: 0n, dataWatches: [], existWatches, childWatches: [] })
    await awaitNotification(client, `${path}/readable`, measured)
  }
  const part = { op: 'create2', path: `${path}/part`, data, acl: openAcl, flags: 0 } as const
  const { result } = isMissing('multi', 'create2') ? {} : await ask({ op: 'multi', ops: [part] })
  const local = [{ perms: Perms.ALL, id: { scheme: 'ip', id: '::1' } }]
  const { err: refusal } = await ask(creation(`${path}/local`, '', local))
  if (!isMissing('exists', 'watches')) await fireLastWatch(client, `${path}/sentinel`, replyTimeout, measured)
  await disconnect(client)
  const heardOf = (at: string) =>
    client.heard('notification').filter(({ notification: { event } }) => event.path === at)
  const changes = heardOf(path)
  // Type 4 is NodeChildrenChanged. If the read has replaced the persistent watch, as in 3.8, the second change fires nothing.
  const firesTwice = changes.filter(({ notification: { event } }) => event.type !== 4).length > 1
  // A variant of the machine `watches` has a table for each mode, however often they fire.
  const keepsWatchesByMode = firesTwice || variant?.machines['watches'] !== undefined
  const showsModes = changes.length > 0 && !isMissing('persistentWatches')
  return {
    ...(changes.length > 0 && { tellsZxid: changes.some(({ notification }) => notification.zxid !== -1n) }),
    ...((showsModes || keepsWatchesByMode) && { keepsWatchesByMode }),
    ...(showsModes &&
      !isMissing('removeWatches') && {
        findsAnyWatch: keepsWatchesByMode && isFound,
        removesHalves: keepsWatchesByMode && isRemoved,
      }),
    ...(heardOf(`${path}/readable`).length + heardOf(`${path}/hidden`).length > 0 && {
      missedNeedsRead: heardOf(`${path}/hidden`).length === 0,
    }),
    ...(existsNeedsRead !== undefined && { existsNeedsRead }),
    ...(result?.op === 'multi' && { multiKeepsTypes: result.results[0]?.op === 'create2' }),
    takesIpv6: refusal === ErrorCode.Ok,
  }
}

/** WATCHER-39: whether a client gets notifications of a znode that nobody may read. */
export async function notifiesOfUnreadable(
  address: Address,
  path: string,
  replyTimeout: number,
  measured: Measurements,
): Promise<boolean> {
  const client = await connect(address, undefined, replyTimeout)
  await askWithin(client, { op: 'exists', path, watch: true }, replyTimeout)
  await askWithin(client, creation(path, '', hidden), replyTimeout)
  await fireLastWatch(client, `${path}-sentinel`, replyTimeout, measured)
  await disconnect(client)
  return hasHeardOf(client, path)
}

const hasHeardOf = (client: Client, path: string): boolean =>
  client.heard('notification').some(({ notification }) => notification.event.path === path)

/**
 * Fires one more watch and waits for it, so that the detected behaviour of a server with late notifications doesn't depend on chance.
 * @param path a znode that doesn't exist yet
 */
async function fireLastWatch(
  client: Client,
  path: string,
  replyTimeout: number,
  measured: Measurements,
): Promise<void> {
  await askWithin(client, { op: 'exists', path, watch: true }, replyTimeout)
  await askWithin(client, creation(path), replyTimeout)
  await awaitNotification(client, path, measured)
}

/** If a notification is late, earlier ones may arrive even after it. */
async function awaitNotification(client: Client, path: string, measured: Measurements): Promise<void> {
  const began = performance.now()
  if (hasHeardOf(client, path) || !(await holdsWithin(() => hasHeardOf(client, path), maxNotificationDelay)))
    return
  measured.notificationDelay = Math.max(measured.notificationDelay, performance.now() - began)
  await sleep(reorderTime)
}

/** In milliseconds. */
const reorderTime = 300

/** WIRE-54: whether a `check` outside a multi is refused, which a server of either release may do. */
export async function refusesCheck(address: Address, path: string, replyTimeout: number): Promise<boolean> {
  const client = await connect(address, undefined, replyTimeout)
  const asked = askWithin(client, { op: 'check', path, version: -1 }, replyTimeout)
  const { err } = await asked.finally(() => disconnect(client))
  return err === ErrorCode.Unimplemented
}
