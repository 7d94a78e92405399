/** The machine of a connection's authentication: its answers, its invariants, and the function that the service uses. */
// runner: computes
import test from 'ava'
import { assign, initialTransition, transition } from 'xstate'
import { getShortestPaths } from 'xstate/graph'
import { answerToken } from '../../../spec/authentication/answer-token.js'
import { authenticationInvariants } from '../../../spec/authentication/authentication-invariants.js'
import {
  type AuthenticationEvent,
  authenticationMachine,
  type AuthenticationSettings,
} from '../../../spec/authentication/authentication-machine.js'
import { ErrorCode } from '../../../spec/vocabulary/index.js'

const findings = ['continues', 'proves', 'fails'] as const
const alphabet: AuthenticationEvent[] = [
  ...findings.map((finding) => ({ type: 'TOKEN' as const, finding })),
  { type: 'AUTH', proves: 'digest' },
  { type: 'AUTH', proves: 'ip' },
  { type: 'AUTH', proves: null },
  { type: 'REQUEST' },
]
const both = [false, true]
const settings: AuthenticationSettings[] = both.flatMap((hasMechanism) =>
  both.flatMap((allowsFailed) =>
    [[], ['sasl'], ['digest'], ['digest', 'sasl']].map((demanded) => ({
      hasMechanism,
      allowsFailed,
      demanded,
    })),
  ),
)

/** The replies to a sequence of events, and the last state. */
function run(given: Partial<AuthenticationSettings>, ...events: AuthenticationEvent[]): string[] {
  const input = { hasMechanism: true, allowsFailed: false, demanded: [], ...given }
  let [snapshot] = initialTransition(authenticationMachine, input)
  const replies: string[] = []
  for (const event of events) {
    const [next, actions] = transition(authenticationMachine, snapshot, event)
    replies.push(...actions.map(({ type }) => type).filter((type) => type.startsWith('reply')))
    snapshot = next
  }
  return [...replies, snapshot.value as string]
}

const token = (finding: (typeof findings)[number]): AuthenticationEvent => ({ type: 'TOKEN', finding })
const request: AuthenticationEvent = { type: 'REQUEST' }

test('AUTHENTICATION-90, AUTHENTICATION-91: the invariants hold in every state, whatever is configured', (t) => {
  for (const each of settings) {
    const paths = getShortestPaths(authenticationMachine, { events: alphabet, input: each })
    t.true(paths.length > 3)
    for (const { state } of paths)
      for (const { name, broken } of authenticationInvariants)
        t.is(broken(state.value as string, state.context), null, `${name}: ${JSON.stringify(each)}`)
  }
})

test('AUTHENTICATION-90, AUTHENTICATION-91: each invariant fails for a machine that breaks it', (t) => {
  const mutants = [
    { guards: { lacksProof: () => false } },
    { actions: { serve: assign({ schemes: ['sasl'] }) } },
  ]
  for (const [at, implementations] of mutants.entries()) {
    const input = { hasMechanism: true, allowsFailed: false, demanded: ['digest'].slice(at) }
    const machine = authenticationMachine.provide(implementations as never)
    const paths = getShortestPaths(machine, { events: alphabet, input })
    const { broken } = authenticationInvariants[at]!
    t.true(paths.some(({ state }) => broken(state.value as string, state.context) !== null))
  }
})

test('AUTHENTICATION-20 to AUTHENTICATION-42: the machine and the service’s function answer alike', (t) => {
  const replies: Readonly<Record<string, unknown[]>> = {
    replyToken: [ErrorCode.Ok, 1],
    replyNoToken: [ErrorCode.Ok, undefined],
    replyFailed: [ErrorCode.AuthFailed, undefined],
    replyRequired: [ErrorCode.SessionClosedRequireSaslAuth, undefined],
  }
  const answers = {
    continues: { token: new Uint8Array(1) },
    proves: { token: new Uint8Array(1), identity: 'ann' },
    fails: 'failed',
  } as const
  for (const each of settings)
    for (const finding of findings) {
      const found = each.hasMechanism ? answers[finding] : undefined
      const { err, token: sent, closes } = answerToken(found, each, each.demanded)
      const [reply, state] = run(each, token(finding))
      t.deepEqual([err, sent?.length], replies[reply!])
      t.is(closes, state === 'refused')
    }
})

test('AUTHENTICATION-23: a super user is super, too', (t) => {
  const { proved } = answerToken({ token: null, identity: 'ann' }, { superUsers: ['ann'] })
  t.deepEqual(proved, [
    { scheme: 'sasl', id: 'ann' },
    { scheme: 'super', id: '' },
  ])
})

test('AUTHENTICATION-24: a connection has one exchange', (t) => {
  t.deepEqual(run({}, token('continues'), token('proves'), token('continues')), [
    ...['replyToken', 'replyToken', 'replyFailed'],
    'refused',
  ])
  t.deepEqual(run({ allowsFailed: true }, token('fails'), token('proves')), [
    ...['replyNoToken', 'replyNoToken'],
    'ended',
  ])
})

test('WIRE-58, AUTHENTICATION-50: an exchange that has not ended proves nothing', (t) => {
  const demanded = ['sasl']
  t.deepEqual(run({ demanded }, token('continues'), request), ['replyToken', 'replyRequired', 'refused'])
  t.deepEqual(run({ demanded }, token('continues'), token('proves'), request), [
    ...['replyToken', 'replyToken'],
    'ended',
  ])
})
