/**
 * For `service-validator.ts`: applies the writes and sessions of other servers' clients to the spec's state. The spec runs such a
 * write on a dummy connection. Its result must match the traced transaction, and it triggers this server's watches.
 */
import { CreateMode, type MultiOp, type Request, type SessionId } from '../../../spec/vocabulary/index.js'
import type { Step } from '../../../spec/service/abstract-service.js'
import type { ServiceOutput } from '../../../spec/service/service-events.js'
import type { Connection, Service, Session } from '../../../spec/service/service-state.js'
import { passwordOf } from '../../../spec/session/password.js'
import type { Txn } from '../../core/tree/txn.js'
import type { ServiceDriver } from '../service-driver.js'
import { formatError } from './format-event.js'
import { idleSession } from './recovered-state.js'
import type { Commit } from '../../server/trace/client-input.js'

/** The id of the dummy connection. */
const elsewhere = -1
const newSessionRequest = { protocolVersion: 0, lastZxidSeen: 0n, sessionId: 0n, passwd: new Uint8Array(16) }

const reconfig: Request = {
  op: 'reconfig',
  joiningServers: null,
  leavingServers: null,
  newMembers: null,
  curConfigId: -1n,
}

/**
 * Applies a write of another server's client. The leader has checked permissions and quotas.
 * @param appliedAt the time by the trace's steady clock
 */
export function writeElsewhere(
  driver: ServiceDriver,
  { zxid, time: now, session, txn, err, configuration }: Commit & { readonly txn: Txn },
  appliedAt: number,
): Step {
  const { state } = driver
  // A transaction has the leader's wall clock, which may be set ahead. No timeout begins in the future.
  if (txn.op === 'createSession')
    return createElsewhere(driver, session, txn.timeOut, Math.min(now, appliedAt))
  if (txn.op === 'deleteContainer') return driver.tryStep(state, { type: 'reap', path: txn.path, now })
  // SESSION-51: a client may have ended a session that was over already.
  if (hasFailed(txn) || txn.op === 'closeSession') {
    const history = { zxid, time: now, session, err: err ?? 0, tree: state.tree, before: null }
    const failed = { ...state, now, zxid, history, outputs: [], rules: ['SERVICE-20'] }
    return { ok: true, state: failed, outputs: [], rules: failed.rules, transition: '' }
  }
  const request = configuration === undefined ? rebuildRequest(txn) : reconfig
  const waiting = [{ xid: 0, request, isLate: false }]
  const identities = [{ scheme: 'super', id: '' }]
  const asking: Connection = { id: elsewhere, session, identities, waiting, life: 'open' }
  const settings = { ...state.settings, enforceQuota: false, reconfigEnabled: true }
  const joined = { ...state, settings, connections: new Map(state.connections).set(elsewhere, asking) }
  const serve = { type: 'serve', connection: elsewhere, now } as const
  const step = driver.tryStep(joined, configuration === undefined ? serve : { ...serve, configuration })
  if (!step.ok) return step
  const refusal = step.outputs.map(errorIn).find((each) => each !== 0)
  if (refusal !== undefined)
    return {
      ok: false,
      rule: step.rules.at(-1)!,
      why: `it was applied, but returns ${formatError(refusal)}`,
    }
  const { connections, settings: own } = state
  const outputs = step.outputs.filter(({ connection }) => connection !== elsewhere)
  return { ...step, outputs, state: { ...step.state, connections, settings: own } }
}

/** The error in a reply's header or in a part of a multi; 0 if there is none. */
function errorIn(output: ServiceOutput): number {
  if (output.type !== 'reply') return 0
  const { err, result } = output.reply
  const parts = result?.op === 'multi' ? result.results : []
  return err !== 0 ? err : (parts.flatMap((part) => (part.op === 'error' ? [part.err] : []))[0] ?? 0)
}

/** A client whose session was renewed here before its creation arrived keeps its connection. */
function createElsewhere(driver: ServiceDriver, id: SessionId, timeOut: number, now: number): Step {
  const { state } = driver
  const earlier = state.sessions.get(id)
  const step = driver.tryStep(
    { ...state, connections: new Map() },
    {
      type: 'connect',
      connection: elsewhere,
      address: '',
      request: { ...newSessionRequest, timeOut },
      grant: { sessionId: id, passwd: passwordOf(id) },
      now,
    },
  )
  if (!step.ok) return step
  const created = { ...step.state.sessions.get(id)!, timeOut, connection: null }
  const session = earlier === undefined ? created : { ...earlier, created: timeOut }
  return { ...step, outputs: [], state: put({ ...step.state, connections: state.connections }, session) }
}

/** SESSION-53: the leader can confirm a session whose creation has not reached this server. */
export const withSession = (state: Service, id: SessionId, timeOut: number, now: number): Service =>
  state.sessions.has(id) ? state : put(state, idleSession(id, timeOut, now))

function put(state: Service, session: Session): Service {
  return { ...state, sessions: new Map(state.sessions).set(session.id, session) }
}

function hasFailed(txn: Txn): boolean {
  return txn.op === 'error' || (txn.op === 'multi' && txn.txns.some(({ op }) => op === 'error'))
}

/** A client's request that results in a transaction, with full paths and the existing versions. */
function rebuildRequest(txn: Txn): Request {
  switch (txn.op) {
    case 'setACL':
      return { op: 'setACL', path: txn.path, acl: txn.acl, version: txn.version - 1 }
    case 'multi':
      return { op: 'multi', ops: txn.txns.map(rebuildPart) }
    default:
      return rebuildPart(txn)
  }
}

function rebuildPart(txn: Txn): MultiOp {
  switch (txn.op) {
    case 'create':
    case 'create2': {
      const flags = txn.ephemeral ? CreateMode.ephemeral : CreateMode.persistent
      return { op: txn.op, path: txn.path, data: txn.data, acl: txn.acl, flags }
    }
    case 'createContainer':
      return { op: txn.op, path: txn.path, data: txn.data, acl: txn.acl, flags: CreateMode.container }
    case 'createTTL': {
      const flags = CreateMode.persistentWithTTL
      return { op: txn.op, path: txn.path, data: txn.data, acl: txn.acl, flags, ttl: txn.ttl }
    }
    case 'setData':
      return { op: 'setData', path: txn.path, data: txn.data, version: txn.version - 1 }
    case 'check':
      return { op: 'check', path: txn.path, version: txn.version - 1 }
    case 'delete':
    case 'deleteContainer':
      return { op: 'delete', path: txn.path, version: -1 }
    default:
      txn.op satisfies 'setACL' | 'multi' | 'error' | 'createSession' | 'closeSession'
      throw new TypeError(`${txn.op} is no part of a multi`)
  }
}
