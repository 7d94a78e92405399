/** What one server sends and decides in an election, for the rules that define votes and aren't transitions of its machine. */
// runner: computes
import test from 'ava'
import type { Ensemble, Vote } from '../../../spec/election/election-types.js'
import { nobody } from '../../../spec/election/vote.js'
import { majority, weighted } from '../../../spec/quorum/quorum.js'
import { type Command, five, hear, look, three, tick } from '../../model/election/commands.js'
import { RealServer } from '../../model/election/compare-votes.js'

const data = { zxid: 7, peerEpoch: 2 }
const voteFor = (leader: number): Vote => ({ leader, ...data })
/** A pending configuration gives server 4 a vote. */
const growing: Ensemble = { quorums: [majority([1, 2, 3]), majority([1, 2, 3, 4])], observers: [] }

/** Begins a round and runs the commands. Returns the server's state, and the notifications of the last command. */
function after(sid: number, ensemble: Ensemble, ...commands: readonly Command[]) {
  const server = new RealServer({ sid, ensemble, commands })
  const last = [look(data), ...commands].map((command) => server.run(command)).at(-1)!
  const sent = last.flatMap((each) => (each.type === 'SEND' ? [{ to: each.to, ...each.notification }] : []))
  return { ...server.standing, state: server.standing.state.split('.')[0], sent }
}

test('ELECTION-10: a server asks all other voters, and supports a voter that it cannot reach', (t) => {
  t.deepEqual(
    after(1, three).sent.map(({ to }) => to),
    [2, 3],
  )
  const { vote } = after(1, three, { type: 'UNREACHABLE', sid: 3 }, hear(2, 'looking', voteFor(3), 1))
  t.deepEqual(vote, voteFor(3))
})

test('ELECTION-11, ELECTION-30: a notification has the sender’s state and round, and its proposal or settled vote', (t) => {
  const better = { leader: 3, zxid: 9, peerEpoch: 4 }
  const adopted = hear(3, 'looking', better, 5)
  t.deepEqual(after(1, three, adopted).sent[0], { to: 2, state: 'looking', vote: better, round: 5 })
  const { sent } = after(1, three, adopted, tick(200), hear(2, 'looking', voteFor(2), 1))
  t.deepEqual(sent, [{ to: 2, state: 'following', vote: better, round: 5 }])
})

test('ELECTION-14: a vote for a server of weight 0 is never better', (t) => {
  const ensemble = {
    quorums: [weighted([1, 2, 3].map((sid) => ({ sid, weight: sid === 3 ? 0 : 1 })))],
    observers: [],
  }
  t.deepEqual(after(1, ensemble, hear(3, 'looking', { ...voteFor(3), peerEpoch: 9 }, 1)).vote, voteFor(1))
})

test('ELECTION-15: a voter leads or follows, and an observer observes', (t) => {
  const elected = [hear(2, 'looking', voteFor(3), 1), tick(200)]
  const established = [hear(2, 'following', voteFor(3), 1), hear(3, 'leading', voteFor(3), 1)]
  const asked = hear(2, 'looking', voteFor(2), 2)
  const servers = [
    after(3, three, ...elected, asked),
    after(1, three, ...elected, asked),
    after(4, three, ...established, asked),
  ]
  t.deepEqual(
    servers.map(({ state, sent }) => [state, sent[0]!.state]),
    ['leading', 'following', 'observing'].map((state) => [state, state]),
  )
})

test('ELECTION-16: looking servers count together only in one round, and settled ones in any', (t) => {
  const stateAfter = (...heard: readonly Command[]) => after(5, five, ...heard, tick(200)).state
  const support = (from: number, round: number) => hear(from, 'looking', voteFor(5), round)
  t.is(stateAfter(support(1, 2), support(2, 2)), 'leading')
  t.is(stateAfter(support(1, 1), support(2, 2)), 'looking')
  t.is(stateAfter(support(1, 2), support(2, 1)), 'looking')
  const settled = [1, 2, 3].map((from) =>
    hear(from, from === 3 ? 'leading' : 'following', voteFor(3), from + 1),
  )
  t.is(stateAfter(...settled), 'following')
})

test('ELECTION-20: a voter begins each round with a vote for itself and its own data', (t) => {
  t.deepEqual(after(2, five).vote, voteFor(2))
  const laterRound = hear(1, 'looking', voteFor(1), 2)
  t.like(after(2, five, hear(3, 'looking', { ...voteFor(3), zxid: 9 }, 1), laterRound), {
    round: 2,
    vote: voteFor(2),
  })
})

test('ELECTION-21: an observer’s first vote is for nobody, without its data', (t) => {
  t.deepEqual(after(4, three).sent[0]!.vote, { leader: nobody, zxid: nobody, peerEpoch: nobody })
})

test('ELECTION-26: a new voter proposes itself only after a timeout, and loses a tie against an active voter', (t) => {
  t.deepEqual(after(4, growing).sent[0]!.vote, voteFor(nobody))
  t.deepEqual(after(4, growing, tick(200)).sent[0]!.vote, voteFor(4))
  t.deepEqual(after(1, growing, hear(4, 'looking', voteFor(4), 1)).vote, voteFor(1))
})

test('ELECTION-27: a new voter joins an earlier round, but only while it votes for nobody', (t) => {
  const earlier = hear(1, 'looking', voteFor(1), 1)
  const nextRound: Command = { type: 'RECONFIGURE', ensemble: growing }
  t.is(after(4, growing, nextRound).round, 2)
  t.like(after(4, growing, nextRound, earlier), { round: 1, vote: voteFor(1) })
  t.is(after(4, growing, nextRound, tick(200), earlier).round, 2)
})

test('ELECTION-28: the first vote of an observer that is being promoted moves a server to its later round', (t) => {
  const first = { leader: nobody, zxid: nobody, peerEpoch: nobody }
  t.is(after(1, growing, hear(4, 'looking', first, 6)).round, 6)
  t.is(after(1, growing, hear(2, 'looking', first, 6)).round, 1)
})

test('ELECTION-43: a vote supports a proposal only if leader, zxid and epoch are the same', (t) => {
  const stateAfter = (vote: Vote) => after(3, three, hear(1, 'looking', vote, 1), tick(200)).state
  t.is(stateAfter(voteFor(3)), 'leading')
  for (const difference of [{ leader: 2 }, { zxid: 6 }, { peerEpoch: 1 }])
    t.is(stateAfter({ ...voteFor(3), ...difference }), 'looking')
})

test('ELECTION-45: a better vote ends the wait of a server that has a quorum, unless it is ignored', (t) => {
  const hearing = (vote: Vote, round: number) =>
    after(
      3,
      five,
      ...[1, 2].map((from) => hear(from, 'looking', voteFor(3), 1)),
      hear(4, 'looking', vote, round),
      tick(200),
    )
  t.like(hearing(voteFor(4), 1), { state: 'looking', vote: voteFor(4), round: 1 })
  t.like(hearing(voteFor(4), 2), { state: 'looking', vote: voteFor(4), round: 2 })
  t.like(hearing(voteFor(9), 1), { state: 'leading', vote: voteFor(3) })
})

test('ELECTION-51: a settled server’s vote counts in its round, and replaces its earlier vote', (t) => {
  const support = (from: number) => hear(from, 'looking', voteFor(5), 1)
  const stateAfter = (...heard: readonly Command[]) => after(5, five, ...heard, support(2), tick(200)).state
  t.is(stateAfter(hear(1, 'following', voteFor(5), 1)), 'leading')
  t.is(stateAfter(hear(1, 'following', voteFor(5), 2)), 'looking')
  t.is(stateAfter(support(1), hear(1, 'following', voteFor(4), 1)), 'looking')
})

test('ELECTION-53: a server that a quorum follows leads if their round is its own, and not otherwise', (t) => {
  const stateAfter = (round: number) =>
    after(3, three, ...[1, 2].map((from) => hear(from, 'following', voteFor(3), round))).state
  t.deepEqual([1, 2].map(stateAfter), ['leading', 'looking'])
})

test('ELECTION-56: a server that joins a leader settles on the vote that it was sent', (t) => {
  const worse = { leader: 1, zxid: 3, peerEpoch: 1 }
  for (const round of [1, 4])
    t.like(after(3, three, hear(2, 'following', worse, round), hear(1, 'leading', worse, round)), {
      state: 'following',
      vote: worse,
    })
})

test('ELECTION-50, ELECTION-53, ELECTION-55, ELECTION-57: a server joins a leader if it hears both that leader and a quorum, and disturbs nobody', (t) => {
  const join = (...sids: readonly number[]) =>
    after(5, five, ...sids.map((from) => hear(from, from === 4 ? 'leading' : 'following', voteFor(4), 3)))
  t.like(join(1, 2, 4), { state: 'following', vote: voteFor(4) })
  t.deepEqual(join(1, 2, 4).sent, [])
  t.is(join(1, 4).state, 'looking')
  t.is(join(1, 2, 3).state, 'looking')
})

test('ELECTION-60: nobody counts an observer’s vote, and nobody elects it', (t) => {
  t.is(after(3, three, hear(4, 'looking', voteFor(3), 1), tick(200)).state, 'looking')
  t.is(after(4, three, hear(3, 'looking', voteFor(3), 1), tick(200)).state, 'looking')
  t.is(
    after(4, three, ...[2, 3].map((from) => hear(from, 'looking', voteFor(3), 1)), tick(200)).state,
    'observing',
  )
  t.deepEqual(after(1, three, hear(2, 'looking', voteFor(4), 1)).vote, voteFor(1))
})

test('ELECTION-13, ELECTION-89: a later history wins, by epoch and then by zxid, and the sid breaks a tie', (t) => {
  const winner = (vote: Vote) => after(2, three, hear(vote.leader, 'looking', vote, 1)).vote!.leader
  t.is(winner({ leader: 1, zxid: 1, peerEpoch: 3 }), 1)
  t.is(winner({ leader: 1, zxid: 8, peerEpoch: 2 }), 1)
  t.is(winner({ leader: 3, zxid: 9, peerEpoch: 1 }), 2)
  t.is(winner({ leader: 3, zxid: 6, peerEpoch: 2 }), 2)
  t.deepEqual([1, 3].map(voteFor).map(winner), [2, 3])
})
