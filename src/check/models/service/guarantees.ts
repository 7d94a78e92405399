/**
 * The safety properties that the checker's model `service` (one abstract ZooKeeper) asserts after each step. `client-watches.ts`
 * has those that depend on earlier steps.
 */
import { isClosing } from '../../../../spec/service/serve-sessions.js'
import { invariants, stepInvariants } from '../../../../spec/service/service-invariants.js'
import type { Service } from '../../../../spec/service/service-state.js'
import { treeInvariants, treeStepInvariants } from '../../../../spec/tree/tree-invariants.js'
import { ErrorCode, type Reply } from '../../../../spec/vocabulary/index.js'
import type { Invariant } from '../../model/model.js'
import { type StepViolation, type Statement, statement, violationsOf } from '../statements.js'
import { formatError } from '../format-codes.js'
import { notificationStatements } from './client-watches.js'
import { listWatches, replyIn, servedIn, type ServiceTransition } from './taken.js'

/** Display names for the spec's invariants, which report only rule ids. */
const specNames: Readonly<Record<string, string>> = {
  'SERVICE-12': 'each request that is served gets one reply, with its xid',
  'SERVICE-20': 'writes have places in one order, and nothing changes without one',
  'SERVICE-21': 'a write takes effect entirely or not at all',
  'SERVICE-24': 'no client has seen what has not happened',
  'SERVICE-42': 'notifications of a write come before its reply',
  'SERVICE-53': 'a session and its one connection know each other',
  'SERVICE-55': 'a connection that is gone is told nothing',
  'SERVICE-57': 'nothing comes after the end of a connection',
  'SERVICE-59': 'what belongs to a session exists only while it does',
}

/**
 * The reply of a step, unless it rightly has no zxid: authentication, an unknown operation, or a missing SASL login (SERVICE-13,
 * SERVICE-34, SERVICE-35, WIRE-58).
 */
function replyOf(transition: ServiceTransition): Reply | undefined {
  const reply = replyIn(transition.after)
  if (reply === undefined || reply.zxid > 0n) return reply
  const op = servedIn(transition)?.request.op
  const isTurnedAway =
    reply.err === ErrorCode.Unimplemented || reply.err === ErrorCode.SessionClosedRequireSaslAuth
  return op === 'auth' || op === 'sasl' || isTurnedAway ? undefined : reply
}

/**
 * A session is `givenUp` once its expiry is decided; `heard` is its last contact.
 */
const stepGuarantees: readonly Invariant<ServiceTransition>[] = [
  {
    rule: 'SERVICE-11',
    name: 'a request that arrives is served in its turn',
    broken({ before, event, after }) {
      if (event.type !== 'request') return null
      const waits = ({ connections }: Service): number =>
        connections.get(event.connection)?.waiting.length ?? 0
      return waits(after) > waits(before)
        ? null
        : `${event.request.op} arrives, and does not wait to be served`
    },
  },
  {
    rule: 'SERVICE-14',
    name: 'a request that arrives renews its session',
    broken({ event, after }) {
      if (event.type !== 'request' || event.request.op === 'auth' || event.request.op === 'sasl') return null
      const id = after.connections.get(event.connection)?.session
      const session = id === undefined ? undefined : after.sessions.get(id)
      // SESSION-32: nothing touches a session whose end is decided.
      if (session === undefined || session.givenUp) return null
      return session.heard >= event.now ? null : `session ${id} was not heard`
    },
  },
  {
    rule: 'SERVICE-21',
    name: 'what fails changes nothing',
    broken(transition) {
      const reply = replyOf(transition)
      if (reply === undefined || transition.before.tree === transition.after.tree) return null
      const parts = reply.result?.op === 'multi' ? reply.result.results : []
      const err =
        parts.filter((part) => part.op === 'error').find((part) => part.err !== ErrorCode.Ok)?.err ??
        reply.err
      return err === ErrorCode.Ok ? null : `a request failed with ${formatError(err)}, and changed the tree`
    },
  },
  {
    rule: 'SERVICE-24',
    name: 'no client is shown an older state than before',
    broken(transition) {
      const reply = replyOf(transition)
      if (reply === undefined || transition.event.type !== 'serve') return null
      const { session } = transition.before.connections.get(transition.event.connection)!
      const seen = transition.before.sessions.get(session)?.seen ?? 0n
      return reply.zxid < seen ? `shown ${reply.zxid} after ${seen}` : null
    },
  },
  {
    rule: 'SERVICE-25',
    name: 'a read sees every write that was applied',
    broken(transition) {
      const { before } = transition
      const request = servedIn(transition)?.request
      const reply = replyOf(transition)
      if (reply === undefined || (request?.op !== 'getData' && request?.op !== 'exists')) return null
      if (reply.err !== ErrorCode.Ok && reply.err !== ErrorCode.NoNode) return null
      const now = before.tree.get(request.path)?.mzxid
      const { result } = reply
      const shown = result?.op === 'getData' || result?.op === 'exists' ? result.stat.mzxid : undefined
      return now === shown ? null : `${request.path} was shown as of ${shown}, and is of ${now}`
    },
  },
  {
    rule: 'SERVICE-30',
    name: 'a reply carries the zxid of the last write',
    broken(transition) {
      const reply = replyOf(transition)
      return reply === undefined || reply.zxid === transition.after.zxid
        ? null
        : `the reply carries ${reply.zxid}, and the last write is ${transition.after.zxid}`
    },
  },
  {
    rule: 'SERVICE-51',
    name: 'a session that is about to end is not renewed',
    broken({ before, event, after }) {
      if (event.type !== 'connect' || event.request.sessionId === 0n) return null
      const id = event.request.sessionId
      const isRenewed = after.outputs.some(
        (output) => output.type === 'connected' && output.response.sessionId === id,
      )
      if (!isRenewed) return null
      const session = before.sessions.get(id)
      if (session === undefined) return `session ${id} was over, and is renewed`
      if (session.givenUp) return `session ${id} was given up, and is renewed`
      return isClosing(before, id) ? `session ${id} waits for its closing, and is renewed` : null
    },
  },
  {
    rule: 'SERVICE-56',
    name: 'no session is given up that was heard of within its timeout',
    broken({ before, event }) {
      const session = event.type === 'giveUp' ? before.sessions.get(event.session) : undefined
      if (session === undefined || event.now > session.heard + session.timeOut) return null
      return `session ${session.id} was heard of ${event.now - session.heard} ms ago`
    },
  },
  {
    rule: 'SERVICE-56',
    name: 'a session that was given up stays so until it ends',
    broken({ before, after }) {
      const saved = [...before.sessions.values()].find(
        ({ id, givenUp }) => givenUp && after.sessions.get(id)?.givenUp === false,
      )
      return saved === undefined ? null : `session ${saved.id} was given up, and is not any more`
    },
  },
  {
    rule: 'SERVICE-56',
    name: 'a session ends by its closing, or after it was given up',
    broken({ before, event, after }) {
      const ended = [...before.sessions.values()].find(
        ({ id, givenUp }) => !givenUp && !after.sessions.has(id) && !isClosing(before, id),
      )
      return ended === undefined ? null : `session ${ended.id} ended by ${event.type}`
    },
  },
  {
    rule: 'SERVICE-44',
    name: 'a connection that is gone has no watches',
    broken({ after }) {
      const left = listWatches(after.watches).find(
        ({ connection }) => after.connections.get(connection)?.life !== 'open',
      )
      return left === undefined ? null : `connection ${left.connection} is gone, and watches ${left.path}`
    },
  },
]

/** The tree's other step invariants read a request's error and list of changes, which a step of the service doesn't expose. */
const ofWrites = treeStepInvariants.filter(({ rule }) => rule === 'TREE-21' || rule === 'TREE-61')

/** What the model checks across several steps. */
export const inOrder = statement(
  'SERVICE-23',
  'the writes of a session take effect in the order in which they were sent',
)
export const allWatched = statement('SERVICE-47', 'the service watches what its clients wait for')

/** Every condition for a step. */
export const statements: readonly Statement[] = [
  ...Object.entries(specNames).map(([rule, name]) => statement(rule, name)),
  ...treeInvariants,
  ...ofWrites,
  ...stepGuarantees,
  inOrder,
  ...notificationStatements,
  allWatched,
]

/** The violations that show in a single step. */
export function brokenGuarantees(transition: ServiceTransition): readonly StepViolation[] {
  const { before, event, after } = transition
  const violations: StepViolation[] = []
  const byRule = [...invariants(after), ...stepInvariants(before, event, after)]
  for (const { rule, found } of byRule) violations.push({ rule, name: specNames[rule]!, found })
  if (after.tree !== before.tree) {
    const { tree, settings, zxid } = after
    const found = () => [...tree.keys()].join(' ')
    violations.push(
      ...violationsOf(treeInvariants, found, tree, settings),
      ...violationsOf(
        ofWrites,
        found,
        before.tree,
        { tree, err: ErrorCode.Ok, changes: [], rule: '' },
        { zxid, now: event.now },
      ),
    )
  }
  for (const guarantee of stepGuarantees) {
    const found = guarantee.broken(transition)
    if (found !== null) violations.push({ rule: guarantee.rule, name: guarantee.name, found })
  }
  return violations
}
