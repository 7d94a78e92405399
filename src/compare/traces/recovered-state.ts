/** Converts the recovered state in a server's `start` event to an initial state of the spec's service. */
import { newRecord } from '../../../spec/service/step-session.js'
import { passwordOf } from '../../../spec/session/password.js'
import type { Session } from '../../../spec/service/service-state.js'
import type { Tree } from '../../../spec/tree/tree-types.js'
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { isSame } from './compare-outputs.js'
import type { ServiceInput } from '../../server/trace/client-input.js'

/** Sessions start with their full timeout ahead (SERVICE-70). */
export function recovered({ zxid, sessions, nodes }: Extract<ServiceInput, { type: 'start' }>, now: number) {
  return {
    zxid,
    now,
    sessions: new Map(
      sessions.map(({ sessionId, timeOut }) => [sessionId, idleSession(sessionId, timeOut, now)]),
    ),
    ...(nodes === undefined ? {} : { tree: new Map(nodes) }),
  }
}

/** A session without a connection, whose timeout begins now. */
export function idleSession(id: SessionId, timeOut: number, now: number): Session {
  return newRecord(id, passwordOf(id), timeOut, now)
}

/** Whether a server has recovered the tree that it had, in any order. */
export function isSameTree(one: Tree, other: Tree): boolean {
  return isSame(comparable(one), comparable(other))
}

/** Sorts the znodes, and omits `/zookeeper/config`, which a server writes without a transaction. */
function comparable(tree: Tree): readonly (readonly [string, unknown])[] {
  return [...tree].filter(([path]) => path !== '/zookeeper/config').sort(([a], [b]) => (a < b ? -1 : 1))
}
