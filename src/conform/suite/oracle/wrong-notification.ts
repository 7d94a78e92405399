/** Finds the rule that an unexpected or missing watch notification violates, for `validate-output.ts`. */
import type { Asked } from '../../../../spec/service/service-events.js'
import { AddWatchMode, EventType, type Notification } from '../../../../spec/vocabulary/index.js'
import { nameOf } from '../../../compare/traces/format-event.js'
import type { Mistake } from './wrong-output.js'

/** What is known about the notification's client. */
export interface Listener {
  /** All requests of the client. */
  readonly requests: readonly Asked[]
  /** The request with the next expected reply, if there is one. */
  readonly pending: Asked | undefined
  /** Whether its client may read the znode, or might before it was deleted. */
  readonly mayRead: boolean
}

/** Diagnoses a notification that matches no watch. */
export function unexpectedNotification({ event }: Notification, { pending, mayRead }: Listener): Mistake {
  const name = nameOf(EventType, event.type)
  const missed = ofSetWatches(event, pending)
  if (!mayRead)
    return {
      rule: missed === undefined ? 'WATCHER-39' : 'WATCHER-67',
      code: `notification-unexpected ${name}`,
      cause: `${name} is sent to a client that may not read the znode`,
    }
  if (missed !== undefined)
    return {
      rule: missed,
      code: `notification-unexpected ${name}`,
      cause: `setWatches sends ${name} for a change that its client has seen`,
    }
  return {
    rule: 'SERVICE-47',
    code: `notification-unexpected ${name}`,
    cause: `${name} is sent without a watch`,
  }
}

/** An expected notification that doesn't come. @param watch the kind of watch that should have fired */
export function missingNotification(
  { event }: Notification,
  { requests: asked, pending }: Listener,
  watch = 'other',
): Mistake {
  const name = nameOf(EventType, event.type)
  const code = `notification-missing ${name} ${watch}`
  const missed = ofSetWatches(event, pending)
  if (missed !== undefined)
    return {
      rule: missed,
      code,
      cause: `setWatches does not send ${name} for a change that its client missed`,
    }
  if (asked.some((each) => isAbove(each, event.path)))
    return {
      rule: 'WATCHER-34',
      code,
      cause: `${name} is not sent to a client with a recursive watch on an ancestor`,
    }
  const rule = ofChanges.get(event.type) ?? 'SERVICE-40'
  return { rule, code, cause: `${name} is not sent to a client with a watch` }
}

/** A recursive watch on an ancestor. */
const isAbove = (asked: Asked, path: string): boolean =>
  asked.op === 'addWatch' &&
  asked.mode === AddWatchMode.persistentRecursive &&
  path.startsWith(asked.path === '/' ? '/' : `${asked.path}/`)

const ofChanges: ReadonlyMap<number, string> = new Map([
  [EventType.NodeCreated, 'WATCHER-30'],
  [EventType.NodeDataChanged, 'WATCHER-31'],
  [EventType.NodeDeleted, 'WATCHER-32'],
  [EventType.NodeChildrenChanged, 'WATCHER-33'],
])

/** The rule about the list that contains a path; undefined for other requests, and for paths in no list. */
function ofSetWatches({ type, path }: Notification['event'], asked: Asked | undefined): string | undefined {
  if (asked?.op !== 'setWatches' && asked?.op !== 'setWatches2') return undefined
  if (!Object.values(asked).flat().includes(path)) return undefined
  if (type === EventType.NodeCreated) return 'WATCHER-62'
  const isOfChildren = type === EventType.NodeChildrenChanged || !asked.dataWatches.includes(path)
  return isOfChildren ? 'WATCHER-63' : 'WATCHER-61'
}
