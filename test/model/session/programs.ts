/** Programs for the model test of sessions, from the aimed blocks: with random choices and disturbances, and without. */
import * as fc from 'fast-check'
import { blocks, type Choices } from './blocks.js'
import {
  catchUp,
  type Command,
  commit,
  disconnect,
  elect,
  hold,
  lag,
  oddities,
  open,
  renew,
  type RequestKind,
  restart,
  send,
  type SessionKind,
  sids,
  wait,
  word,
} from './commands.js'
import type { Program } from './comparison.js'

const server = fc.constantFrom(...sids)
const client = fc.constantFrom('a', 'a', 'b', 'c')
/** Some lie outside the bounds. None ends late in a tick, where the phase of a learner's report would matter. */
const timeOut = fc.constantFrom(-1, 0, 3999, 4000, 4001, 6000, 8100, 10_000, 10_001, 60_000)
const requests = fc.array(
  fc.constantFrom<RequestKind>(
    'read',
    'read',
    'auth',
    'badAuth',
    'badFrame',
    'write',
    'write',
    'own',
    'ownInMulti',
    'lock',
    'close',
  ),
  { minLength: 1, maxLength: 3 },
)
const oddity = fc.option(fc.constantFrom(...oddities), {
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
  { weight: 1, arbitrary: fc.oneof(client.map(disconnect), server.map(word)) },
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
  kind: fc.constantFrom<SessionKind>('global', 'global', 'upgraded', 'upgraded', 'local'),
  commands: fc.array(disturbedBlock, { minLength: 1, maxLength: 2 }).map((list) => list.flat()),
})

/** Each block undisturbed, from the leader to a learner, back, from the observer, and between followers, so that no aim depends on the seed. */
export const plainPrograms: readonly Program[] = Object.values(blocks).flatMap((block) =>
  (
    [
      ['global', { here: 1, there: 2, third: 3, timeOut: 60_000, flag: true }],
      ['global', { here: 2, there: 1, third: 3, timeOut: 0, flag: true }],
      ['global', { here: 4, there: 3, third: 2, timeOut: 4000, flag: false }],
      ['upgraded', { here: 3, there: 2, third: 1, timeOut: 8100, flag: false }],
    ] as const
  ).map(([kind, chosen]) => ({ kind, commands: block({ ...chosen, requests: ['write', 'read'] }) })),
)

/** A client disconnects while its handshake waits for the leader's confirmation. */
export const interruptedHandshake: Program = {
  kind: 'global',
  commands: [open('a', 1), lag(2), renew('b', 2), disconnect('b'), catchUp, send('a', 'write')],
}

/** Each sends only one kind of request for longer than its session's timeout, to the leader or to a learner. */
export const keepAlivePrograms: readonly Program[] = (
  ['read', 'auth', 'write', 'own', 'ownInMulti'] as const
).flatMap((request) =>
  [1, 2].map((sid) => ({
    kind: 'global',
    commands: [open('a', sid), ...[2, 2, 2].flatMap((ticks) => [send('a', request), wait(ticks)])],
  })),
)

/** Programs on which server and spec have differed, by the seed that found each. */
export const regressions: Readonly<Record<number, Program>> = {
  765635535: {
    kind: 'global',
    commands: [
      { type: 'lag', server: 2 },
      { type: 'connect', client: 'a', server: 1, timeOut: 4000 },
      { type: 'send', client: 'a', requests: ['own'] },
      { type: 'connect', client: 'b', server: 2, timeOut: 4000, session: 'a', oddity: 'seenLatest' },
      { type: 'connect', client: 'b', server: 2, timeOut: 4000, session: 'a' },
      { type: 'wait', ticks: 3 },
      { type: 'connect', client: 'c', server: 2, timeOut: 4000, session: 'a' },
      { type: 'wait', ticks: 1 },
      { type: 'catchUp' },
      { type: 'send', client: 'c', requests: ['read'] },
      { type: 'connect', client: 'b', server: 1, timeOut: 4000, session: 'a', oddity: 'seenMore' },
      { type: 'connect', client: 'a', server: 1, timeOut: 4000 },
      { type: 'send', client: 'a', requests: ['own'] },
      { type: 'wait', ticks: 2 },
      { type: 'connect', client: 'b', server: 3, timeOut: -1, session: 'a' },
      { type: 'wait', ticks: 2 },
      { type: 'send', client: 'b', requests: ['read'] },
      { type: 'wait', ticks: 2 },
      { type: 'send', client: 'b', requests: ['read'] },
      { type: 'wait', ticks: 2 },
      { type: 'send', client: 'b', requests: ['auth'] },
      { type: 'wait', ticks: 4 },
    ],
  },
  // A lagging follower's ACK is no reason to keep its overdue session.
  700008: { kind: 'global', commands: [hold, open('a', 3), lag(3), wait(6), commit, wait(2)] },
  // Neither is a request that it forwards, whether the session has moved there or was opened there.
  700009: {
    kind: 'global',
    commands: [open('a', 3), lag(2), wait(2), renew('b', 2), wait(2), open('a', 2), wait(2)],
  },
  868128: { kind: 'global', commands: [lag(3), open('a', 3), wait(2), open('a', 3), wait(2)] },
  // A handshake waits beyond the limit of WIRE-92, for a follower and then for the disks.
  629146: {
    kind: 'global',
    commands: [open('a', 3), lag(2), renew('b', 2), wait(23), hold, open('c', 1), wait(23)],
  },
}
