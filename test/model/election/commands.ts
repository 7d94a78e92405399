/** What can happen to a server in an election, and generators that aim at quorums, ties and deadlines. */
import * as fc from 'fast-check'
import type {
  Candidate,
  Ensemble,
  On,
  OwnHistory,
  ServerState,
  Vote,
} from '../../../spec/election/election-types.js'
import { nobody, serverOf } from '../../../spec/election/vote.js'
import { majority, weighted } from '../../../spec/quorum/quorum.js'

export type Command =
  | { readonly type: 'LOOK'; readonly history: OwnHistory }
  | On<'NOTIFICATION'>
  | { readonly type: 'ESTABLISHED'; readonly peerEpoch: number }
  | { readonly type: 'NAMED'; readonly leader: number }
  | { readonly type: 'CRASH' }
  /** Connecting to another server fails (ELECTION-49). */
  | { readonly type: 'UNREACHABLE'; readonly sid: number }
  /** Time passes, and then the server looks at its clock. */
  | { readonly type: 'TICK'; readonly ms: number }
  /** The server adopts a configuration with other servers (ELECTION-77). */
  | { readonly type: 'RECONFIGURE'; readonly ensemble: Ensemble }

export interface Program {
  readonly ensemble: Ensemble
  readonly sid: number
  /** ELECTION-35: the configured intervals; the defaults if absent. */
  readonly intervals?: { readonly first: number; readonly longest: number } | undefined
  readonly commands: readonly Command[]
}

export const three: Ensemble = { quorums: [majority([1, 2, 3])], observers: [4] }
export const five: Ensemble = { quorums: [majority([1, 2, 3, 4, 5])], observers: [] }
const ensembles: readonly Ensemble[] = [
  three,
  five,
  { quorums: [majority([1])], observers: [] },
  { quorums: [majority([1, 2]), majority([2, 3, 4])], observers: [] },
  { quorums: [weighted([1, 2, 3].map((sid) => ({ sid, weight: sid - 1 })))], observers: [4] },
  { quorums: [majority([1, 2, 3])], observers: [] },
  { quorums: [majority([2, 3, 5]), majority([1, 2, 4])], observers: [] },
  { ...five, previous: [majority([1, 2, 3])] },
]

export const fresh: OwnHistory = { zxid: 0, peerEpoch: 0 }
export const look = (history = fresh): Command => ({ type: 'LOOK', history })
export const tick = (ms: number): Command => ({ type: 'TICK', ms })
export const hear = (from: number, state: ServerState, vote: Vote, round: number): On<'NOTIFICATION'> => ({
  type: 'NOTIFICATION',
  from,
  state,
  vote,
  round,
})

const anySid = fc.integer({ min: 1, max: 5 })
const anyEnsemble = fc.constantFrom(...ensembles)
const anyHistory = fc.record({ zxid: fc.constantFrom(-1, 0, 1, 2), peerEpoch: fc.nat(1) })
/** The data of a server that has not been in an ensemble yet. */
const newcomer = fc.constant<OwnHistory>({ ...fresh, origin: 'empty' })
const anyCandidate = fc.constantFrom<Candidate>('lacksCommitted', 'isInEveryQuorum')
const anyVote = fc.record({ leader: anySid, zxid: fc.constantFrom(-1, 0, 1), peerEpoch: fc.nat(1) })
const anyState = fc.constantFrom<ServerState>('looking', 'looking', 'following', 'leading', 'observing')
const anyRound = fc.integer({ min: 1, max: 3 })
const established = fc.nat(2).map((peerEpoch): Command => ({ type: 'ESTABLISHED', peerEpoch }))
const unreachable = anySid.map((sid): Command => ({ type: 'UNREACHABLE', sid }))

const anyNotification = fc.tuple(anySid, anyState, anyVote, anyRound).map((parts) => hear(...parts))

const anyCommand = fc.oneof(
  { arbitrary: anyNotification, weight: 10 },
  {
    arbitrary: fc.tuple(anyNotification, anyCandidate).map(([heard, candidate]) => ({ ...heard, candidate })),
    weight: 3,
  },
  { arbitrary: fc.oneof(anyHistory, newcomer).map((history) => look(history)), weight: 3 },
  { arbitrary: fc.constant(tick(120_000)), weight: 2 },
  { arbitrary: established, weight: 1 },
  { arbitrary: unreachable, weight: 1 },
)

/** Programs without an aim, for the orders that no block has. */
export const anyProgram: fc.Arbitrary<Program> = fc.record({
  ensemble: anyEnsemble,
  sid: fc.integer({ min: 1, max: 4 }),
  commands: fc
    .tuple(fc.oneof(anyHistory, newcomer), fc.array(anyCommand, { minLength: 5, maxLength: 40 }))
    .map(([first, commands]) => [look(first), ...commands]),
})

/** Most servers have the same history, so that their votes meet. */
const history = fc.oneof({ arbitrary: fc.constant(fresh), weight: 3 }, { arbitrary: anyHistory, weight: 1 })
const ownHistory = fc.oneof({ arbitrary: history, weight: 7 }, { arbitrary: newcomer, weight: 1 })
const round = fc.constantFrom(1, 1, 1, 2, 2, 3, 0)
/** Times on both sides of the wait, of the first repetitions, and of ELECTION-63. */
const time = fc.constantFrom(1, 19, 20, 100, 199, 200, 399, 400, 60_000).map(tick)

/** Blocks of commands for a server, such as "some voters agree, and the wait almost passes". */
function blocksFor(sid: number, ensemble: Ensemble): fc.Arbitrary<readonly Command[]> {
  const others = serverOf(sid, ensemble).voters.filter((voter) => voter !== sid)
  const other = fc.constantFrom(...others, 6)
  const some = fc.shuffledSubarray(others, { minLength: others.length >> 1 })
  const leader = fc.constantFrom(sid, ...others, ...others.slice(-1))
  const vote = fc.tuple(leader, history).map(([of, data]): Vote => ({ leader: of, ...data }))
  const one = fc.tuple(other, anyState, vote, round).map((parts) => hear(...parts))
  const agree = fc
    .tuple(some, vote, round)
    .map(([voters, ...same]) => voters.map((from) => hear(from, 'looking', ...same)))
  const settledState = (from: number, { leader: of }: Vote) => (from === of ? 'leading' : 'following')
  const answer = fc
    .tuple(some, vote, round)
    .map(([voters, same, at]) => voters.map((from) => hear(from, settledState(from, same), same, at)))
  // Servers that joined at different times name one leader with different histories and rounds.
  const answerUnevenly = fc
    .tuple(some, leader, fc.array(fc.tuple(history, round, fc.nat(3)), { minLength: 5, maxLength: 5 }))
    .map(([voters, of, parts]) =>
      voters.map((from, at) => {
        const [data, ownRound, chance] = parts[at]!
        const own = { leader: of, ...data }
        return hear(from, chance === 0 ? 'looking' : settledState(from, own), own, ownRound)
      }),
    )
  const disturbWait = fc
    .tuple(agree, one)
    .map(([votes, news]) => [...votes, tick(100), news, tick(99), tick(1), tick(99), tick(1)])
  const loseOthers = fc.tuple(some, time, agree, fc.boolean()).map(([lost, pause, votes, votesFirst]) => {
    const failures = lost.map((of): Command => ({ type: 'UNREACHABLE', sid: of }))
    const half = votes.slice(0, others.length >> 1)
    return votesFirst ? [...half, ...failures] : [...failures, pause, ...half]
  })
  const leadAndLose = fc
    .tuple(some, round, fc.array(fc.oneof(one, established), { maxLength: 1 }), agree)
    .map(([voters, at, between, votes]) => [
      ...voters.map((from) => hear(from, 'looking', { leader: sid, ...fresh }, at)),
      tick(200),
      ...between,
      ...votes,
    ])
  const stayAlone = fc
    .tuple(fc.integer({ min: 1, max: 11 }), fc.array(one, { maxLength: 1 }))
    .map(([times, news]) =>
      Array.from({ length: times }, (_, at) => Math.min(200 * 2 ** at, 60_000)).flatMap((interval, at) => [
        tick(interval - 1),
        ...(at === times - 1 ? news : []),
        tick(1),
      ]),
    )
  const hearTwice = fc.tuple(one, time).map(([news, pause]) => [news, pause, news])
  const looksToo = fc
    .tuple(other, vote, round)
    .map(([from, ...same]) => [hear(from, 'following', ...same), hear(from, 'looking', ...same)])
  // ELECTION-28: an observer's first vote, and notifications that only resemble it.
  const abstain = fc
    .tuple(anyState, fc.constantFrom(nobody, nobody, 0))
    .map(([state, zxid]) =>
      [1, 2, 3].flatMap((at) =>
        others.map((from) => hear(from, state, { leader: nobody, zxid, peerEpoch: zxid }, at)),
      ),
    )
  const single = fc.oneof(
    fc.tuple(one, anyCandidate).map(([news, candidate]) => ({ ...news, candidate })),
    one,
    time,
    established,
    unreachable,
    fc.tuple(other, round).map(([from, at]) => hear(from, 'looking', { leader: nobody, ...fresh }, at)),
    leader.map((of): Command => ({ type: 'NAMED', leader: of })),
  )
  const lookAgain = ownHistory.map((data) => [look(data)])
  const rare = fc.oneof(
    history.map((data): Command[] => [{ type: 'CRASH' }, look(data)]),
    anyEnsemble.map((next): Command[] => [{ type: 'RECONFIGURE', ensemble: next }]),
  )
  const aimed = [agree, answer, answerUnevenly, disturbWait, loseOthers, leadAndLose, stayAlone]
  return fc.oneof(
    ...[...aimed, hearTwice, looksToo, abstain, rare].map((arbitrary) => ({ arbitrary, weight: 1 })),
    { arbitrary: single.map((command) => [command]), weight: 3 },
    { arbitrary: lookAgain, weight: 3 },
  )
}

/** A server's first round, and some blocks. */
export const aimedCommands = (sid: number, ensemble: Ensemble): fc.Arbitrary<readonly Command[]> =>
  fc
    .tuple(ownHistory, fc.array(blocksFor(sid, ensemble), { minLength: 2, maxLength: 10 }))
    .map(([first, blocks]) => [look(first), ...blocks.flat()])

const intervals = fc.constantFrom(undefined, undefined, { first: 100, longest: 399 })

export const aimedProgram: fc.Arbitrary<Program> = fc.oneof(
  ...ensembles.flatMap((ensemble) =>
    [1, 2, 3, 4].map((sid) =>
      fc
        .record({ intervals, commands: aimedCommands(sid, ensemble) })
        .map((drawn) => ({ ensemble, sid, ...drawn })),
    ),
  ),
)
