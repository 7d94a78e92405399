/** The effects on the service that the actions of the machine `session` stand for. */
import {
  commit,
  goneFrom,
  newcomer,
  notify,
  type On,
  welcome,
} from '../../../../spec/service/serve-sessions.js'
import { put, type Service, type Session, without } from '../../../../spec/service/service-state.js'
import type { Submodels } from '../../../../spec/service/submodels.js'
import type { SessionContext } from '../../../../spec/session/session-machine.js'
import type { PureStep } from '../../../core/machine/compile-pure.js'
import { toRecord } from './session-record.js'

export type SessionStep = PureStep<SessionContext>

/** The part of the service's step that the machine's event doesn't carry. */
export interface Occasion {
  readonly handshake?: On<'connect'>
  /** The closeSession transaction takes effect. */
  readonly isCommit?: boolean
  /** Answers the client's `closeSession`, after its notifications and before its connection closes. */
  readonly reply?: (service: Service) => Service
}

/** The service after a step of a session; null is an event that the machine ignores. */
export function applySessionStep(
  before: Service,
  session: Session,
  step: SessionStep | null,
  submodels: Submodels<unknown>,
  { handshake, isCommit = false, reply }: Occasion = {},
): Service {
  if (step === null) return before
  const orders = new Set(step.transition.actions)
  const givenUp = orders.has('orderCloseSession') || (session.givenUp && !isCommit)
  const after = toRecord({ ...session, givenUp }, step, before.now)
  const hasEnded = step.value.split('.')[0] === 'ended'
  let service: Service = {
    ...before,
    sessions: hasEnded ? without(before.sessions, session.id) : put(before.sessions, session.id, after),
    rules: [...before.rules, ...step.transition.rules],
  }
  if (isCommit || orders.has('deleteEphemerals'))
    service = write(service, session, orders.has('deleteEphemerals'), submodels)
  if (reply) service = reply(service)
  if (orders.has('closeEarlierConnection')) service = close(service, session.connection, submodels)
  if (handshake && orders.has('welcome')) service = answer(service, after, handshake)
  if (handshake && orders.has('refuse'))
    service = close(answer(service, noSession, handshake), handshake.connection, submodels)
  if (orders.has('closeConnection')) service = close(service, session.connection, submodels)
  return service
}

function write(service: Service, { id }: Session, deletes: boolean, submodels: Submodels<unknown>): Service {
  const { tree, zxid, now, rules } = service
  const deletion = submodels.closeSession(tree, id, { zxid: zxid + 1n, now })
  const evaluation = deletes ? deletion : { ...deletion, tree, changes: [] }
  const written = commit(service, id, evaluation, now)
  return notify({ ...written, rules: [...rules, evaluation.rule] }, evaluation, submodels)
}

const noSession: Parameters<typeof welcome>[0] = { id: 0n, timeOut: 0, passwd: new Uint8Array(16) }

function answer(service: Service, session: typeof noSession, handshake: On<'connect'>): Service {
  const { connection } = handshake
  return {
    ...service,
    connections: put(service.connections, connection, newcomer(session.id, handshake)),
    outputs: [...service.outputs, { type: 'connected', connection, response: welcome(session, handshake) }],
  }
}

function close(service: Service, connection: number | null, submodels: Submodels<unknown>): Service {
  if (connection === null || service.connections.get(connection)?.life !== 'open') return service
  return {
    ...goneFrom(service, connection, submodels),
    outputs: [...service.outputs, { type: 'closed', connection }],
  }
}
