/** A leader's traces: packets of the spec's leader are accepted, and others are rejected with their rule. */
// runner: computes
import test from 'ava'
import { service } from '../../../spec/service/standard-service.js'
import { validateTrace } from '../../../src/compare/traces/validate-trace.js'
import { transitionsOf, turnsOf } from '../../../src/compare/traces/rule-coverage.js'
import { MemberTrace } from '../../../src/server/ensemble/member-trace.js'
import type { LeaderMessage } from '../../../src/core/wire/peer/quorum-message.js'
import { lineTracer } from '../../../src/server/trace/trace-codec.js'
import { commit, epochZxid, history, LeaderTurns, proposal, uptodate } from '../../support/leader-turns.js'

/** Validates a leader's events. Returns the violated rule and the reason, or undefined. */
async function ruleOf(tell: (leader: LeaderTurns, trace: MemberTrace) => void): Promise<string | undefined> {
  const lines: string[] = []
  const trace = new MemberTrace(
    lineTracer('server.2', (line) => lines.push(line)),
    () => 1,
    2n,
  )
  tell(new LeaderTurns(trace), trace)
  const { rejection } = await validateTrace(service, lines)
  return rejection && `${rejection.rule}: ${rejection.why}; due: ${rejection.allowed.join()}`
}

const first = epochZxid + 1n
const logged = { type: 'LOGGED', zxid: first } as const

test('BROADCAST-21 to 57: an established leader that proposes and commits is accepted', async (t) => {
  const rule = await ruleOf((leader) => {
    leader.establish()
    leader.turn({ type: 'PROPOSE' }, 'broadcast', [1, proposal(first)], [3, proposal(first)])
    leader.turn(logged, 'broadcast')
    leader.heard(3, { type: 'ACK', zxid: first }, [1, commit(first)], [3, commit(first)])
    leader.heard(1, { type: 'ACK', zxid: first })
    leader.heard(1, { type: 'SYNC' })
    leader.heard(1, { type: 'PING' }, [1, { type: 'SYNC' }])
    leader.turn({ type: 'GIVE_UP' }, 'left')
  })
  t.is(rule, undefined)
})

test('BROADCAST-36: a leader may hold back proposals and commits until UPTODATE, but then sends them all', async (t) => {
  const after = (sent: readonly LeaderMessage[]) =>
    ruleOf((leader) => {
      leader.establish()
      leader.turn({ type: 'CLOSED', learner: { id: 3 } } as never, 'broadcast')
      leader.turn({ type: 'PROPOSE' }, 'broadcast', [1, proposal(first)])
      leader.rejoin(3)
      leader.turn(logged, 'broadcast')
      leader.heard(1, { type: 'ACK', zxid: first }, [1, commit(first)])
      const packets = [uptodate, ...sent].map((each): [number, LeaderMessage] => [3, each])
      leader.heard(3, { type: 'ACK', zxid: epochZxid }, ...packets)
    })
  t.is(await after([proposal(first), commit(first)]), undefined)
  t.regex((await after([proposal(first)])) ?? '', /did not send COMMIT 0x200000001 to server 3/)
  t.regex((await after([commit(first)])) ?? '', /sent COMMIT .*; due: PROPOSAL/)
})

test('BROADCAST-36: a leader that has held back nothing yet may still send proposals before UPTODATE', async (t) => {
  const rule = await ruleOf((leader) => {
    leader.establish()
    leader.turn({ type: 'CLOSED', learner: { id: 3 } } as never, 'broadcast')
    leader.rejoin(3)
    leader.turn({ type: 'PROPOSE' }, 'broadcast', [1, proposal(first)], [3, proposal(first)])
    leader.heard(3, { type: 'ACK', zxid: epochZxid }, [3, uptodate])
  })
  t.is(rule, undefined)
})

test('BROADCAST-51: a leader that leaves out one follower’s proposal is rejected', async (t) => {
  const rule = await ruleOf((leader) => {
    leader.establish()
    leader.turn({ type: 'PROPOSE' }, 'broadcast', [1, proposal(first)])
  })
  t.regex(rule ?? '', /^BROADCAST-51: .*did not send PROPOSAL 0x200000001 to server 3/)
})

test('BROADCAST-54: a commit before a quorum has logged the proposal is rejected', async (t) => {
  const rule = await ruleOf((leader) => {
    leader.establish()
    leader.turn({ type: 'PROPOSE' }, 'broadcast', [1, proposal(first)], [3, proposal(first)])
    leader.turn(logged, 'broadcast', [1, commit(first)], [3, commit(first)])
  })
  t.regex(rule ?? '', /^BROADCAST-54: .*LOGGED sent COMMIT 0x200000001 to server 1; due: nothing/)
})

test('BROADCAST-31: a learner that gets transactions it already has is rejected', async (t) => {
  const rule = await ruleOf((leader) => leader.establish({ type: 'SNAP', zxid: history }))
  t.regex(rule ?? '', /^BROADCAST-31: .*ACKEPOCH sent SNAP .* to server 1; due: DIFF 0x100000001/)
})

test('BROADCAST-34: a leader may close the connection in place of SNAP, but only an observer’s', async (t) => {
  const withoutSnapshot = (type: 'OBSERVERINFO' | 'FOLLOWERINFO', closes: boolean) =>
    ruleOf((leader, trace) => {
      leader.establish()
      leader.heard(4, { type, sid: 4n, acceptedEpoch: 0 }, [
        4,
        { type: 'LEADERINFO', epoch: 2, protocolVersion: 1 },
      ])
      if (closes) trace.leaderClosed(4)
      leader.heard(4, { type: 'ACKEPOCH', currentEpoch: 0, lastZxid: 0n })
    })
  t.is(await withoutSnapshot('OBSERVERINFO', true), undefined)
  t.regex((await withoutSnapshot('OBSERVERINFO', false)) ?? '', /did not send SNAP/)
  t.regex((await withoutSnapshot('FOLLOWERINFO', true)) ?? '', /did not send SNAP/)
})

test('BROADCAST-34: a leader may send its log on disk before the committed log, but without gaps', async (t) => {
  const before = (sent: readonly bigint[]) =>
    ruleOf((leader, trace) => {
      trace.leaderBegins({ acceptedEpoch: 1, currentEpoch: 1, lastZxid: history + 9n }, [history + 9n])
      leader.discover()
      const all = [...sent, history + 9n].flatMap((zxid) => [proposal(zxid), commit(zxid)])
      const packets = [{ type: 'DIFF', zxid: history + 9n } as const, ...all]
      const message = { type: 'ACKEPOCH', currentEpoch: 1, lastZxid: history + 6n } as const
      leader.turn(
        { type: 'ACKEPOCH', learner: { id: 1 }, message } as never,
        'synchronization.writingEpoch',
        ...packets.map((packet): [number, typeof packet] => [1, packet]),
        [1, { type: 'NEWLEADER', epoch: 2, config: null }],
      )
    })
  t.is(await before([history + 7n, history + 8n]), undefined)
  t.regex((await before([history + 8n])) ?? '', /^BROADCAST-34: .*sent DIFF .*; due: SNAP/)
})

test('BROADCAST-16: a leader may send a snapshot for transactions that it has dropped from its committed log', async (t) => {
  const keeping = (committedFrom: bigint) =>
    ruleOf((leader, trace) => {
      const zxid = history + 1n
      trace.leaderBegins({ acceptedEpoch: 1, currentEpoch: 1, lastZxid: zxid }, [history, zxid])
      leader.discover()
      trace.leaderChoseSnapshot(committedFrom)
      const message = { type: 'ACKEPOCH', currentEpoch: 1, lastZxid: history } as const
      const event = { type: 'ACKEPOCH', learner: { id: 1 }, message } as never
      leader.turn(event, 'synchronization.writingEpoch', [1, { type: 'SNAP', zxid }])
    })
  t.is(await keeping(history + 1n), undefined)
  t.regex((await keeping(history)) ?? '', /sent SNAP .*; due: DIFF/)
})

test('BROADCAST-27: a leader closes the connection of a learner that is ahead of it, and of no other', async (t) => {
  const ahead = { type: 'ACKEPOCH', currentEpoch: 1, lastZxid: history + 1n } as const
  const kept = await ruleOf((leader) => {
    leader.discover()
    leader.heard(1, ahead)
  })
  t.regex(kept ?? '', /^BROADCAST-27: .*server 1 stays/)
  const closed = await ruleOf((leader, trace) => {
    leader.discover()
    trace.leaderClosed(1)
    leader.heard(1, ahead)
  })
  t.is(closed, undefined)
})

test('BROADCAST-57, BROADCAST-67: an ACK of no proposal must be old, or end its own connection', async (t) => {
  const acknowledging = (zxid: bigint, closed?: number) =>
    ruleOf((leader, trace) => {
      leader.establish()
      leader.turn({ type: 'CLOSED', learner: { id: 3 } } as never, 'broadcast')
      leader.rejoin(3)
      if (closed !== undefined) trace.leaderClosed(closed)
      leader.heard(3, { type: 'ACK', zxid })
    })
  t.is(await acknowledging(history), undefined)
  t.is(await acknowledging(first, 3), undefined)
  for (const closed of [undefined, 1]) t.regex((await acknowledging(first, closed)) ?? '', /is not allowed/)
})

test('BROADCAST-59: the reply to a sync goes to the learner that requested it', async (t) => {
  const rule = await ruleOf((leader) => {
    leader.establish()
    leader.turn({ type: 'HALF_TICK' }, 'broadcast', [3, { type: 'SYNC' }])
  })
  t.regex(rule ?? '', /^BROADCAST-59: .*SYNC is sent to server 3 without a request/)
})

test('the summary counts the transitions of all machines in a trace', async (t) => {
  const lines: string[] = []
  const trace = new MemberTrace(
    lineTracer('server.2', (line) => lines.push(line)),
    () => 1,
    2n,
  )
  new LeaderTurns(trace).establish()
  const { coverage } = await validateTrace(service, lines)
  const [, reached = '', all = ''] =
    /^(\d+) of (\d+) transitions/.exec(coverage.summary(service.machine)) ?? []
  t.is(Number(reached), coverage.transitions.size)
  t.true(Number(reached) > 8, reached)
  t.is(Number(all), transitionsOf(service.machine).length + turnsOf('leader').length)
})

test('a leader’s trace without an ENSEMBLE event is rejected', async (t) => {
  const lines: string[] = []
  const tracer = lineTracer('server.2', (line) => lines.push(line))
  const trace = new MemberTrace(tracer, () => 1, 2n)
  trace.leaderBegins({ acceptedEpoch: 1, currentEpoch: 1, lastZxid: 0n }, [])
  t.regex((await validateTrace(service, lines)).rejection?.why ?? '', /has no ENSEMBLE event/)
})
