/** A member's traces: turns that the spec allows are accepted, and others are rejected with their rule. */
// runner: computes
import test from 'ava'
import { service } from '../../../spec/service/standard-service.js'
import { validateTrace } from '../../../src/compare/traces/validate-trace.js'
import type { Vote } from '../../../src/core/election/vote.js'
import { lineTracer, TraceFormatError } from '../../../src/server/trace/trace-codec.js'
import type { Tracer } from '../../../src/server/trace/trace-event.js'
import { MemberTrace } from '../../../src/server/ensemble/member-trace.js'
import { notificationOf, startOf, threeServers, transactionOf } from '../../support/member-events.js'

/** Validates events. Returns the violated rule, or undefined. */
async function ruleOf(tell: (trace: MemberTrace, tracer: Tracer) => void): Promise<string | undefined> {
  const lines: string[] = []
  const tracer = lineTracer('server.2', (line) => lines.push(line))
  tell(new MemberTrace(tracer, () => 1, 2n), tracer)
  const { rejection } = await validateTrace(service, lines)
  return rejection && `${rejection.rule}: ${rejection.why}`
}

const own = { leader: 2n, zxid: 5n, peerEpoch: 0n }

function look(trace: MemberTrace, sent: readonly bigint[] = [1n, 3n]): void {
  trace.ensemble({ active: threeServers, seen: threeServers, previous: [] })
  for (const to of sent) trace.notified(to, notificationOf('LOOKING', own, 1n))
  const event = { type: 'LOOK', history: { zxid: 5n, peerEpoch: 0n } } as const
  trace.electionStep({ event, before: 'stopped', after: 'looking.collecting', vote: own, round: 1n })
}

const better = { leader: 3n, zxid: 6n, peerEpoch: 0n }
const heard = {
  type: 'NOTIFICATION' as const,
  heard: { from: 3n, state: 'LOOKING' as const, vote: better, round: 1n },
}

const hearing = (after: string, vote: Vote) =>
  ({ event: heard, before: 'looking.collecting', after, vote, round: 1n }) as const

test('ELECTION-40: a server that adopts a better vote and announces it is accepted', async (t) => {
  const rule = await ruleOf((trace) => {
    look(trace)
    for (const to of [1n, 3n]) trace.notified(to, notificationOf('LOOKING', better, 1n))
    trace.electionStep(hearing('looking.settling', better))
  })
  t.is(rule, undefined)
})

test('ELECTION-31: a server that leaves out a voter is rejected', async (t) => {
  t.regex((await ruleOf((trace) => look(trace, [1n]))) ?? '', /sent .*after START/)
})

test('ELECTION-40: a server that ignores a better vote is rejected', async (t) => {
  const rule = await ruleOf((trace) => {
    look(trace)
    trace.electionStep(hearing('looking.collecting', own))
  })
  t.regex(rule ?? '', /^ELECTION-.*after NOTIFICATION in looking.collecting/)
})

test('an election’s trace without an ENSEMBLE event is rejected', async (t) => {
  const rule = await ruleOf((trace) => trace.electionStep(hearing('looking.collecting', own)))
  t.regex(rule ?? '', /has no ENSEMBLE event/)
})

/** A follower up to broadcast, in epoch 1, by DIFF. */
function follow(trace: MemberTrace): void {
  trace.learnerBegins(startOf({ lastZxid: 5n }))
  trace.learnerSent({
    type: 'FOLLOWERINFO',
    acceptedEpoch: 0,
    sid: 2n,
    protocolVersion: 1,
    configVersion: 0n,
  })
  trace.learnerStep({ type: 'FOLLOW' }, 'elected', 'discovery.awaitingLeaderInfo')
  const info = { type: 'LEADERINFO' as const, epoch: 1, protocolVersion: 1 }
  trace.learnerStep(info, 'discovery.awaitingLeaderInfo', 'discovery.acceptingEpoch')
  trace.learnerSent({ type: 'ACKEPOCH', currentEpoch: 0, lastZxid: 5n })
  const accepted = 'synchronization.awaitingSync'
  trace.learnerStep({ type: 'ACCEPTED_EPOCH_WRITTEN' }, 'discovery.acceptingEpoch', accepted)
  trace.learnerStep({ type: 'DIFF', zxid: 5n }, accepted, 'synchronization.receiving')
  const newLeader = { type: 'NEWLEADER' as const, epoch: 1, config: null }
  trace.learnerStep(newLeader, 'synchronization.receiving', 'synchronization.writingEpoch')
  trace.learnerSent({ type: 'ACK', zxid: 1n << 32n })
  const uptodate = 'synchronization.awaitingUptodate'
  trace.learnerStep({ type: 'CURRENT_EPOCH_WRITTEN' }, 'synchronization.writingEpoch', uptodate)
  trace.learnerSent({ type: 'ACK', zxid: 1n << 32n })
  trace.learnerStep({ type: 'UPTODATE', zxid: -1n }, uptodate, 'broadcast')
}

const first = (1n << 32n) + 1n

test('BROADCAST-52 to 55: proposals that are logged, acknowledged and committed in order are accepted', async (t) => {
  const rule = await ruleOf((trace) => {
    follow(trace)
    for (const zxid of [first, first + 1n])
      trace.learnerStep({ type: 'PROPOSAL', transaction: transactionOf(zxid) }, 'broadcast', 'broadcast')
    for (const zxid of [first, first + 1n]) trace.learnerSent({ type: 'ACK', zxid })
    trace.learnerStep({ type: 'LOGGED', zxid: first + 1n }, 'broadcast', 'broadcast')
    for (const zxid of [first, first + 1n])
      trace.learnerStep({ type: 'COMMIT', zxid }, 'broadcast', 'broadcast')
    trace.learnerStep({ type: 'CLOSED' }, 'broadcast', 'left')
  })
  t.is(rule, undefined)
})

test('BROADCAST-53: an acknowledgement before the write to disk is rejected', async (t) => {
  const rule = await ruleOf((trace) => {
    follow(trace)
    trace.learnerSent({ type: 'ACK', zxid: first })
    trace.learnerStep({ type: 'PROPOSAL', transaction: transactionOf(first) }, 'broadcast', 'broadcast')
  })
  t.regex(rule ?? '', /^BROADCAST-52: learner 2: PROPOSAL sent .*ACK/)
})

test('BROADCAST-55: a leader that commits out of order is rejected', async (t) => {
  const rule = await ruleOf((trace) => {
    follow(trace)
    trace.learnerStep({ type: 'PROPOSAL', transaction: transactionOf(first) }, 'broadcast', 'broadcast')
    trace.learnerStep({ type: 'COMMIT', zxid: first + 1n }, 'broadcast', 'left')
  })
  t.regex(rule ?? '', /^BROADCAST-55: .*COMMIT.*is not allowed in state broadcast/)
})

test('BROADCAST-43: a leader that skips a proposal is rejected', async (t) => {
  const rule = await ruleOf((trace) => {
    follow(trace)
    const transaction = transactionOf(first + 1n)
    trace.learnerStep({ type: 'PROPOSAL', transaction }, 'broadcast', 'left')
  })
  t.regex(rule ?? '', /^BROADCAST-(43|52): .*PROPOSAL.*is not allowed in state broadcast/)
})

test('BROADCAST-67: a learner may refuse a proposal of a later epoch, and no valid one', async (t) => {
  const propose = (zxid: bigint, after: string) =>
    ruleOf((trace) => {
      follow(trace)
      trace.learnerStep({ type: 'PROPOSAL', transaction: transactionOf(zxid) }, 'broadcast', after)
    })
  const later = first + (1n << 32n)
  t.is(await propose(later, 'left'), undefined)
  t.is(await propose(later, 'broadcast'), undefined, 'the refusal is no MUST')
  t.regex((await propose(first, 'left')) ?? '', /PROPOSAL leads to state left/)
})

test('BROADCAST-41: a truncated log, and one that the snapshot makes impossible', async (t) => {
  const cut = (result: { isTruncated: true; lastZxid: bigint } | { isTruncated: false }, after: string) =>
    ruleOf((trace) => {
      trace.learnerBegins(startOf({ lastZxid: 9n, acceptedEpoch: 1 }))
      trace.learnerSent({
        type: 'FOLLOWERINFO',
        acceptedEpoch: 1,
        sid: 2n,
        protocolVersion: 1,
        configVersion: 0n,
      })
      trace.learnerStep({ type: 'FOLLOW' }, 'elected', 'discovery.awaitingLeaderInfo')
      trace.learnerSent({ type: 'ACKEPOCH', currentEpoch: -1, lastZxid: 9n })
      const awaiting = 'synchronization.awaitingSync'
      const info = { type: 'LEADERINFO' as const, epoch: 1, protocolVersion: 1 }
      trace.learnerStep(info, 'discovery.awaitingLeaderInfo', awaiting)
      trace.learnerStep({ type: 'TRUNC', zxid: 7n }, awaiting, 'synchronization.truncating')
      trace.learnerStep({ type: 'TRUNCATED', result }, 'synchronization.truncating', after)
    })
  t.is(await cut({ isTruncated: true, lastZxid: 7n }, 'synchronization.receiving'), undefined)
  t.is(await cut({ isTruncated: false }, 'left'), undefined)
  t.regex((await cut({ isTruncated: false }, 'synchronization.receiving')) ?? '', /BROADCAST-41|TRUNCATED/)
})

test('an event with a missing field or an unknown type is rejected with its line', async (t) => {
  const refusal = async (
    subsystem: 'election' | 'learner' | 'leader',
    input: { type: string },
    sent?: unknown,
  ) => {
    const lines: string[] = []
    const tracer = lineTracer('server.2', (line) => lines.push(line))
    tracer({ time: 1, subsystem, instance: '2', input, ...(sent === undefined ? {} : { vars: { sent } }) })
    return (await t.throwsAsync(validateTrace(service, lines), { instanceOf: TraceFormatError }))?.message
  }
  t.is(
    await refusal('election', { type: 'ENSEMBLE' }),
    'line 1: ENSEMBLE needs member (number), found undefined',
  )
  t.is(await refusal('leader', { type: 'ACK' }), 'line 1: ACK needs learner (number), found undefined')
  t.is(await refusal('learner', { type: 'COMMIT' }), 'line 1: COMMIT needs zxid (bigint), found undefined')
  t.regex(
    (await refusal('learner', { type: 'START' })) ?? '',
    /^line 1: unknown learner event START; expected one of BEGIN/,
  )
  t.regex((await refusal('learner', { type: 'PING' }, [null])) ?? '', /^line 1: PING needs a list/)
})
