/** Random programs that aim at sessions: two sessions, and blocks such as "let a session almost expire, then renew it elsewhere". */
import fc from 'fast-check'
import {
  catchUp,
  type Command,
  commit,
  disconnect,
  elect,
  hold,
  lag,
  loseQuorum,
  type Oddity,
  open,
  renew,
  type RequestKind,
  restart,
  send,
  type SessionKind,
  setClocks,
  sids,
  wait,
} from './commands.js'
import type { Program } from './comparison.js'

/** The random choices of a block. The session of `a` starts on `here`; `there` and `third` are the other servers. */
interface Choices {
  readonly here: number
  readonly there: number
  readonly third: number
  readonly timeOut: number
  readonly requests: readonly RequestKind[]
  readonly flag: boolean
}

/** Each block opens its own session, so that it reaches its aim whatever came before. */
export const blocks = {
  'almost expire, then renew elsewhere': ({ here, there, timeOut, requests }) => [
    ...[open('a', here), send('a', 'own'), wait(2), renew('b', there, { timeOut }), wait(2)],
    ...[send('b', ...requests), wait(2), send('b', 'read'), wait(2), send('b', 'auth'), wait(4)],
  ],
  'move, then write through the old server': ({ here, there, third, requests }) => [
    ...[open('a', here), send('a', 'own'), renew('b', there), send('b', 'write'), send('a', 'write')],
    ...[renew('a', third), send('b', ...requests, 'ownInMulti'), send('a', 'write')],
  ],
  'write through a server that has not seen the end': ({ here, there, requests, flag }) => [
    ...[
      open('a', here),
      send('a', 'own'),
      renew('b', there),
      renew('a', here),
      lag(there),
      ...(flag ? [hold, lag(there)] : []),
    ],
    ...[
      send('a', 'own', 'close'),
      send('b', 'write', ...requests),
      commit,
      send('b', 'write', 'own'),
      catchUp,
    ],
  ],
  'take over a lock whose owner is about to end': ({ here, there, flag }) => [
    ...[
      open('a', here),
      open('b', there, 10_000),
      ...(flag ? [hold] : []),
      send('a', 'lock'),
      send('b', 'lock'),
      hold,
    ],
    ...[
      send('a', 'close'),
      send('b', 'lock'),
      commit,
      open('c', here),
      hold,
      send('c', 'lock'),
      wait(6),
      send('c', 'lock'),
      commit,
    ],
  ],
  'renew on a server that lags': ({ here, there, requests }) => [
    ...[
      lag(there),
      open('a', here),
      send('a', 'own'),
      renew('b', there, { oddity: 'seenLatest' }),
      renew('b', there),
    ],
    ...[
      renew('c', there),
      wait(1),
      catchUp,
      send('c', ...requests),
      renew('b', here, { oddity: 'seenMore' }),
    ],
  ],
  'wait for a slow disk': ({ here, timeOut, requests }) => [
    ...[
      hold,
      open('a', here, timeOut),
      send('a', 'own'),
      wait(3),
      send('a', ...requests),
      wait(3),
      commit,
      wait(2),
    ],
  ],
  'change the leader, then return': ({ here, there, third, timeOut, requests, flag }) => [
    ...[
      open('a', here, timeOut),
      send('a', 'own'),
      renew('a', there, { timeOut: 6000 }),
      hold,
      send('a', ...requests),
    ],
    ...[
      elect(third, flag),
      open('b', here),
      open('c', there),
      renew('a', there),
      send('a', 'write'),
      wait(3),
    ],
  ],
  'miss a session, restart and lead': ({ here, there, flag }) => [
    ...[
      lag(there),
      open('a', here),
      send('a', 'own'),
      restart(there, flag),
      elect(there),
      renew('a', there),
      wait(3),
    ],
  ],
  'set the clocks': ({ here, there, flag }) => [
    ...[
      open('a', here, 10_000),
      send('a', 'own'),
      setClocks(1000),
      wait(1),
      open('b', there),
      send('b', 'close'),
      setClocks(-2000),
    ],
    ...[restart(here, flag), restart(there), open('b', there), open('c', here), renew('a', here), wait(3)],
  ],
  'lose the quorum': ({ here, there, timeOut, requests }) => [
    ...[
      open('a', here),
      send('a', 'own'),
      loseQuorum(there),
      renew('b', there),
      open('b', there, 4000, 'needsWrites'),
    ],
    ...[
      open('b', there, timeOut),
      send('b', ...requests),
      open('c', there),
      wait(2),
      renew('c', there, { session: 'c' }),
      wait(3),
    ],
    ...[open('c', there), elect(here), renew('c', there, { session: 'c' }), renew('a', there)],
  ],
} satisfies Record<string, (choices: Choices) => readonly Command[]>

const kinds: readonly SessionKind[] = ['global', 'upgraded', 'local']
const server = fc.constantFrom(...sids)
const client = fc.constantFrom('a', 'a', 'b', 'c')
/** Some lie outside the bounds. None ends late in a tick, where the phase of a learner's report would matter. */
const timeOut = fc.constantFrom(-1, 0, 3999, 4000, 4001, 6000, 8100, 10_000, 10_001, 60_000)
const requests = fc.array(
  fc.constantFrom<RequestKind>(
    'read',
    'read',
    'auth',
    'write',
    'write',
    'own',
    'ownInMulti',
    'lock',
    'close',
  ),
  { minLength: 1, maxLength: 3 },
)
const oddity = fc.option(fc.constantFrom<Oddity>('wrongPassword', 'seenLatest', 'seenMore', 'needsWrites'), {
  nil: undefined,
  freq: 2,
})

const choices: fc.Arbitrary<Choices> = fc
  .tuple(fc.shuffledSubarray([...sids], { minLength: 3 }), timeOut, requests, fc.boolean())
  .map(([[here, there, third], timeOut, requests, flag]) => ({
    here: here!,
    there: there!,
    third: third!,
    timeOut,
    requests,
    flag,
  }))

const command: fc.Arbitrary<Command> = fc.oneof(
  { weight: 2, arbitrary: fc.tuple(client, server, timeOut, oddity).map((args) => open(...args)) },
  {
    weight: 5,
    arbitrary: fc
      .tuple(client, server, fc.record({ session: client, timeOut, oddity }))
      .map((args) => renew(...args)),
  },
  { weight: 6, arbitrary: fc.tuple(client, requests).map(([who, list]) => send(who, ...list)) },
  { weight: 1, arbitrary: client.map(disconnect) },
  { weight: 3, arbitrary: fc.integer({ min: 1, max: 3 }).map(wait) },
  { weight: 4, arbitrary: fc.oneof(fc.constantFrom(hold, commit, catchUp), server.map(lag)) },
  {
    weight: 1,
    arbitrary: fc
      .tuple(fc.constantFrom(restart, elect), server, fc.boolean())
      .map(([fault, sid, flag]) => fault(sid, flag)),
  },
)

/** A block with random commands between its own. */
const disturbedBlock = fc
  .tuple(
    fc.constantFrom(...Object.values(blocks)),
    choices,
    fc.array(fc.tuple(fc.nat(14), command), { maxLength: 5 }),
  )
  .map(([block, chosen, extras]) =>
    block(chosen).flatMap((own, place) => [
      own,
      ...extras.filter(([at]) => at === place).map(([, extra]) => extra),
    ]),
  )

export const programs: fc.Arbitrary<Program> = fc.record({
  kind: fc.constantFrom<SessionKind>('global', 'upgraded', ...kinds),
  commands: fc.array(disturbedBlock, { minLength: 1, maxLength: 2 }).map((list) => list.flat()),
})

/** Each block undisturbed, from the leader to a learner, back, and between learners, so that no aim depends on the seed. */
export const plainPrograms: readonly Program[] = Object.values(blocks).flatMap((block) =>
  (
    [
      ['global', { here: 1, there: 2, third: 3, timeOut: 60_000, flag: true }],
      ['global', { here: 2, there: 1, third: 3, timeOut: 0, flag: true }],
      ['upgraded', { here: 3, there: 2, third: 1, timeOut: 8100, flag: false }],
    ] as const
  ).map(([kind, chosen]) => ({ kind, commands: block({ ...chosen, requests: ['write', 'read'] }) })),
)
