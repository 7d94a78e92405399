/** The invariants of the election, on several of the server's elections whose notifications arrive in a random order. */
// runner: computes
import test from 'ava'
import type { Notification, Vote } from '../../../spec/election/election-types.js'
import { Random } from '../../../src/base/random/random.js'
import { type Command, five, look, tick } from '../../model/election/commands.js'
import { RealServer } from '../../model/election/compare-votes.js'
import type { Standing } from '../../model/election/spec-server.js'
import { seed } from '../../support/runs.js'

const compare = (a: Vote, b: Vote): number =>
  a.peerEpoch - b.peerEpoch || a.zxid - b.zxid || a.leader - b.leader

/** Some of five voters hold an election. Notifications can arrive twice, and time passes once all have arrived. */
function elect(count: number, random: Random, roundsDiffer: boolean) {
  const servers = Array.from({ length: count }, (_, at) => ({
    sid: at + 1,
    first: { leader: at + 1, zxid: random.below(3), peerEpoch: random.below(2) },
    real: new RealServer({ sid: at + 1, ensemble: five, commands: [] }),
    history: [] as Standing[],
  }))
  const links = servers.flatMap((from) => servers.map((to) => ({ from, to, queue: [] as Notification[] })))
  const run = (server: (typeof servers)[number], command: Command): void => {
    for (const each of server.real.run(command))
      if (each.type === 'SEND')
        links.find(({ from, to }) => from === server && to.sid === each.to)?.queue.push(each.notification)
    server.history.push(server.real.standing)
  }
  for (const server of servers) {
    run(server, look(server.first))
    // ELECTION-77: this begins the next round.
    if (roundsDiffer && random.below(2) === 0) run(server, { type: 'RECONFIGURE', ensemble: five })
  }
  for (let steps = 0; steps < 1000; steps++) {
    const busy = links.filter(({ queue }) => queue.length > 0)
    if (busy.length === 0) for (const server of servers) run(server, tick(60_000))
    else {
      const { from, to, queue } = busy[random.below(busy.length)]!
      run(to, {
        type: 'NOTIFICATION',
        from: from.sid,
        ...(random.below(10) === 0 ? queue[0]! : queue.shift()!),
      })
    }
  }
  return servers.map(({ real, ...server }) => ({ ...server, ...real.standing }))
}

const elections = (counts: readonly number[], { roundsDiffer = false } = {}) => {
  const random = new Random(seed)
  return counts.flatMap((count) => Array.from({ length: 6 }, () => elect(count, random, roundsDiffer)))
}

test('ELECTION-80: within a round, a proposal never gets worse, and is never worse than the first vote', (t) => {
  for (const { first, history } of elections([2, 5], { roundsDiffer: true }).flat()) {
    const isWorse = ({ vote, round }: Standing, at: number) =>
      compare(vote!, first) < 0 ||
      (round === history[at - 1]?.round && compare(vote!, history[at - 1]!.vote!) < 0)
    t.is(history.find(isWorse), undefined)
  }
})

test('ELECTION-81: a server’s round never decreases while nobody has settled', (t) => {
  for (const { history } of elections([2, 5], { roundsDiffer: true }).flat()) {
    const rounds = history.filter(({ state }) => state.startsWith('looking')).map(({ round }) => round)
    t.deepEqual(
      rounds,
      rounds.toSorted((a, b) => a - b),
    )
  }
})

test('ELECTION-82: servers that are no quorum never settle', (t) => {
  for (const { state } of elections([1, 2], { roundsDiffer: true }).flat()) t.regex(state, /^looking/)
})

test('ELECTION-83, ELECTION-84, ELECTION-85, ELECTION-86, ELECTION-87: a quorum settles on its best first vote, and only that server leads', (t) => {
  for (const servers of elections([3, 4, 5])) {
    const best = servers
      .map(({ first }) => first)
      .toSorted(compare)
      .at(-1)!
    for (const { sid, state, vote } of servers)
      t.deepEqual({ state, vote }, { state: sid === best.leader ? 'leading' : 'following', vote: best })
  }
})
