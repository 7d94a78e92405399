/** The watch oracle of the checker's model `service`: a step's notifications must match its changes of the tree, for every kind of watch. */
import { mayHearMissed } from '../../../../spec/service/serve-requests.js'
import type { Service } from '../../../../spec/service/service-state.js'
import type { Submodels } from '../../../../spec/service/submodels.js'
import type { Change, ZnodeChange } from '../../../../spec/tree/tree-types.js'
import { ErrorCode, EventType, type Request } from '../../../../spec/vocabulary/index.js'
import { modeIn, tableIn, type Watches } from '../../../../spec/watcher/watch-tables.js'
import { dropInvariants } from '../../../../spec/watcher/watcher-invariants.js'
import type { Fired } from '../../../../spec/watcher/watcher-model.js'
import { type StepViolation, type Statement, statement, violationsOf } from '../statements.js'
import { formatEvent, formatOwner } from './format-service.js'
import { listWatches, notificationsIn, replyIn, servedIn, type ServiceTransition } from './taken.js'

/** The variant's machines decide which watches fire, and who may read. They are compared with the spec's elsewhere. */
type WatchSubmodels = Pick<Submodels<unknown>, 'watch' | 'fire' | 'mayHear'>

const notified: Readonly<Record<Change['type'], Statement>> = {
  created: statement('WATCHER-30', 'a creation notifies its watchers'),
  dataChanged: statement('WATCHER-31', 'a change of data notifies its watchers'),
  deleted: statement('WATCHER-32', 'a deletion notifies its watchers'),
  childrenChanged: statement('WATCHER-33', 'a change of children notifies its watchers'),
}
const caused = statement('WATCHER-34', 'a notification reports a change that a watch waits for')
const once = statement('WATCHER-35', 'a change is notified once')
const usedUp = statement('WATCHER-36', 'a change uses up the one-shot watches that it fires, and no others')
const readable = statement('WATCHER-39', 'clients are not notified about znodes they may not read')
const missedReadable = statement(
  'WATCHER-67',
  'setWatches notifies only about znodes that the client may read',
)

/** These statements only repeat what their rules say, so a variant that withholds a notification on purpose replaces them. */
export const notifyingRules: readonly string[] = Object.values(notified).map(({ rule }) => rule)

export const watchStatements = [...Object.values(notified), caused, once, usedUp, readable, missedReadable]

const changeTypes: Readonly<Record<number, Change['type']>> = {
  [EventType.NodeCreated]: 'created',
  [EventType.NodeDataChanged]: 'dataChanged',
  [EventType.NodeDeleted]: 'deleted',
  [EventType.NodeChildrenChanged]: 'childrenChanged',
}

/** The rule by which a type of event is sent. */
export const ruleOfEvent = (type: number): string =>
  (type in changeTypes ? notified[changeTypes[type]!] : caused).rule

export const isSameNotification = (a: Fired, b: Fired): boolean =>
  a.connection === b.connection && a.event.type === b.event.type && a.event.path === b.event.path

/**
 * Reports notifications that are missing, forbidden by an ACL, or surplus, and wrongly kept or consumed watches. `hasContracts`:
 * a step without a change is left to {@link checkWithoutChanges}.
 */
export function checkNotifications(
  transition: ServiceTransition,
  changes: readonly ZnodeChange[],
  submodels: WatchSubmodels,
  hasContracts: boolean,
): readonly StepViolation[] {
  const sent = notificationsIn(transition.after)
  if (changes.length + sent.length === 0 && hasContracts) return []
  const disclosed = findDisclosed(transition, sent, submodels)
  if (changes.length === 0 && hasContracts) return disclosed
  const lost = findLost(transition, changes, sent, submodels)
  // The parts of a multi can undo or repeat each other, so the trees don't show all its changes.
  if (servedIn(transition)?.request.op === 'multi') return [...lost, ...disclosed]
  return [
    ...lost,
    ...disclosed,
    ...findSurplus(transition, changes, sent, submodels),
    ...findWrongWatches(transition, changes, submodels),
  ]
}

/** A step that changes no znode drops no watch, and notifies only of the changes that a client has missed. */
export function checkWithoutChanges(
  transition: ServiceTransition,
  submodels: WatchSubmodels,
): readonly StepViolation[] {
  const isMissed = servedIn(transition)?.request.op.startsWith('setWatches') === true
  return [
    ...(isMissed ? [] : findSurplus(transition, [], notificationsIn(transition.after), submodels)),
    ...findDropped(transition, [], submodels),
  ]
}

function findLost(
  { before, event: cause }: ServiceTransition,
  changes: readonly ZnodeChange[],
  sent: readonly Fired[],
  { fire, mayHear }: WatchSubmodels,
): readonly StepViolation[] {
  const { settings, connections } = before
  const lost = cause.type === 'disconnect' ? cause.connection : undefined
  /** Another event of the step can have used up a one-shot watch. */
  const stillWaits = (due: Fired, change: Change): boolean => {
    const left = sent
      .filter(({ connection, event }) => connection === due.connection && event.type in changeTypes)
      .reduce(
        (watches, { event }) =>
          fire(watches, { type: changeTypes[event.type]!, path: event.path }, settings).watches,
        before.watches,
      )
    return fire(left, change, settings).notifications.some((each) => isSameNotification(each, due))
  }
  return changes.flatMap((change) =>
    fire(before.watches, change, settings)
      .notifications.filter(
        (due) => due.connection !== lost && !sent.some((each) => isSameNotification(each, due)),
      )
      .filter(
        (due) =>
          mayHear(change, connections.get(due.connection)!.identities, settings) && stillWaits(due, change),
      )
      .map(({ connection, event }) => ({
        ...notified[change.type],
        found: `${formatOwner(connection)} has a watch for ${formatEvent(event)}, and is not notified`,
      })),
  )
}

function findDisclosed(
  transition: ServiceTransition,
  sent: readonly Fired[],
  { mayHear }: WatchSubmodels,
): readonly StepViolation[] {
  const { before, after } = transition
  const isMissed = servedIn(transition)?.request.op.startsWith('setWatches') === true
  if (isMissed && before.settings.missedNeedsRead !== true) return []
  const isUnreadable = ({ connection, event: { path } }: Fired): boolean => {
    const { identities = [] } = after.connections.get(connection) ?? {}
    const nodes = [before, after].flatMap(({ tree }) => tree.get(path) ?? [])
    return (
      nodes.length > 0 &&
      !nodes.some(({ acl }) => mayHear({ type: 'dataChanged', path, acl }, identities, before.settings))
    )
  }
  return sent
    .filter(isUnreadable)
    .map((each) => ({ ...(isMissed ? missedReadable : readable), found: `${formatSent(each)} without READ` }))
}

function findSurplus(
  { before, after }: ServiceTransition,
  changes: readonly Change[],
  sent: readonly Fired[],
  { fire }: WatchSubmodels,
): readonly StepViolation[] {
  // A request that creates a znode can write it too.
  const writes = changes
    .filter(({ type, path }) => type === 'created' && after.tree.get(path)!.version > 0)
    .map(({ path }): Change => ({ type: 'dataChanged', path }))
  const due = [...changes, ...writes].flatMap(
    (change) => fire(before.watches, change, before.settings).notifications,
  )
  return sent.flatMap((each, at) => {
    const isSame = (other: Fired) => isSameNotification(each, other)
    if (!due.some(isSame))
      return { ...caused, found: `${formatSent(each)}, which did not happen or is not watched` }
    // Children and data can change several times in a step.
    const happensOnce = each.event.type === EventType.NodeCreated || each.event.type === EventType.NodeDeleted
    return happensOnce && sent.findIndex(isSame) < at ? { ...once, found: `${formatSent(each)} twice` } : []
  })
}

/** The watches that some changes leave. */
const fireAll = (
  { watches, connections, settings }: Service,
  changes: readonly ZnodeChange[],
  { fire, mayHear }: WatchSubmodels,
) =>
  changes.reduce(
    (left, change) =>
      fire(left, change, settings, (id) => mayHear(change, connections.get(id)!.identities, settings))
        .watches,
    watches,
  )

/** Reports silently dropped watches: the watch machines say that a client still has them, but the server's tables lack them. */
export function findDropped(
  transition: ServiceTransition,
  changes: readonly ZnodeChange[],
  submodels: WatchSubmodels,
): readonly StepViolation[] {
  const { before, event, after } = transition
  const request = servedIn(transition)?.request as Request | undefined
  const err = replyIn(after)?.err
  let record = fireAll(before, changes, submodels)
  const mayRead = mayHearMissed(before, submodels)
  if (event.type === 'serve' && request && err !== undefined && (err === ErrorCode.Ok || 'watch' in request))
    record = submodels.watch(
      record,
      event.connection,
      request,
      err,
      before.tree,
      before.settings,
      mayRead,
    ).watches
  if (record === after.watches) return []
  return listWatches(record).flatMap(({ table, path, connection, mode }) => {
    const isKept = modeIn(tableIn(after.watches as Watches, table), path, connection) !== undefined
    if (isKept || after.connections.get(connection)?.life !== 'open') return []
    // No violation if the client asked for a removal, or if a change that it may not see can have consumed the watch.
    const isAsked =
      request?.op === 'removeWatches' && event.type === 'serve' && event.connection === connection
    if (isAsked || (mode === 'standard' && (after.tree !== before.tree || !mayRead(connection, path))))
      return []
    const told = notificationsIn(after).filter(
      (each) => each.connection === connection && each.event.path === path,
    )
    const found = () =>
      `${formatOwner(connection)} has a ${table} watch on ${path} by watchLife, and the server has none`
    return violationsOf(
      dropInvariants,
      found,
      mode,
      told.map((each) => each.event.type),
    )
  })
}

function findWrongWatches(
  { before, event, after }: ServiceTransition,
  changes: readonly ZnodeChange[],
  submodels: WatchSubmodels,
): readonly StepViolation[] {
  const expected = fireAll(before, changes, submodels)
  if (expected === after.watches) return []
  // A request that changes no znode may be about its client's own watches.
  const own = changes.length === 0 && event.type === 'serve' ? event.connection : undefined
  const list = (watches: unknown) =>
    listWatches(watches)
      .filter(({ connection }) => connection !== own && after.connections.get(connection)?.life === 'open')
      .map(({ table, path, connection }) => `the ${table} watch of ${formatOwner(connection)} on ${path}`)
  const [due, kept] = [new Set(list(expected)), new Set(list(after.watches))]
  return list(before.watches)
    .filter((watch) => due.has(watch) !== kept.has(watch))
    .map((watch) => ({ ...usedUp, found: `${watch} ${kept.has(watch) ? 'stays' : 'is gone'}` }))
}

const formatSent = ({ connection, event }: Fired): string =>
  `${formatOwner(connection)} gets ${formatEvent(event)}`
