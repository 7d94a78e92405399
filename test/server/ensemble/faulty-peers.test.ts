/** No packet of a faulty leader or learner reaches an assertion, stops a member, or makes it violate the spec. */
// runner: computes
import { inspect } from 'node:util'
import test from 'ava'
import { OpCode, type Zxid } from '../../../spec/vocabulary/index.js'
import { Random } from '../../../src/base/random/random.js'
import { protocolVersion } from '../../../src/core/broadcast/learner-handler.js'
import { epochOf, lastCounter, makeZxid } from '../../../src/core/tree/zxid.js'
import type { LeaderMessage, LearnerMessage } from '../../../src/core/wire/peer/quorum-message.js'
import type { EnsembleServer } from '../../../src/server/ensemble/ensemble-server.js'
import { sessionRecord } from '../../../src/server/replication/forwarded-request.js'
import { firstSeed, runs } from '../../support/runs.js'
import { ScriptedPeer, sids, transactionAt } from '../../support/simulation/scripted-peer.js'
import { inGate } from '../../support/skips.js'

const leaderInfo = (epoch: number): LeaderMessage => ({ type: 'LEADERINFO', epoch, protocolVersion })
const newLeader = (epoch: number): LeaderMessage => ({ type: 'NEWLEADER', epoch, config: null })
const proposal = (zxid: Zxid): LeaderMessage => ({ type: 'PROPOSAL', transaction: transactionAt(zxid) })
const inform = (zxid: Zxid): LeaderMessage => ({ type: 'INFORM', transaction: transactionAt(zxid) })
const uptodate: LeaderMessage = { type: 'UPTODATE', zxid: -1n }
const diff: LeaderMessage = { type: 'DIFF', zxid: 0n }
const serve = [newLeader(1), uptodate]
const first = makeZxid(1, 1)

interface Example {
  readonly sid?: number
  /** With false, the member's last zxid is -1 (ELECTION-22). */
  readonly dbAutocreate?: boolean
  /** They follow LEADERINFO of epoch 1. The last one is refused. */
  readonly messages: readonly LeaderMessage[]
}

const examples: Readonly<Record<string, Example>> = {
  'SNAP with a negative zxid': { messages: [{ type: 'SNAP', zxid: -1n }] },
  'SNAP of a later epoch': { messages: [{ type: 'SNAP', zxid: makeZxid(2, 1) }] },
  'TRUNC with a negative zxid': { dbAutocreate: false, messages: [{ type: 'TRUNC', zxid: -2n }] },
  'the proposal 0 after an unknown zxid': { dbAutocreate: false, messages: [diff, ...serve, proposal(0n)] },
  'a DIFF with writes after an unknown zxid': { dbAutocreate: false, messages: [diff, proposal(first)] },
  'a proposal whose counter overflows': {
    messages: [{ type: 'SNAP', zxid: makeZxid(1, lastCounter) }, ...serve, proposal(makeZxid(2))],
  },
  'a proposal of a later epoch': { messages: [diff, ...serve, proposal(makeZxid(2, 1))] },
  'INFORM of a later epoch': { sid: sids.observer, messages: [diff, ...serve, inform(makeZxid(2, 1))] },
  'COMMIT while it observes': {
    sid: sids.observer,
    messages: [diff, proposal(first), ...serve, { type: 'COMMIT', zxid: first }],
  },
  'COMMITANDACTIVATE while it observes': {
    sid: sids.observer,
    messages: [diff, proposal(first), ...serve, { type: 'COMMITANDACTIVATE', zxid: first, nextLeader: 2n }],
  },
}

for (const [name, { sid = sids.voter, dbAutocreate = true, messages }] of Object.entries(examples)) {
  test(`BROADCAST-67: a learner refuses ${name}, and follows the next leader`, async (t) => {
    const peer = await ScriptedPeer.start(sid, { dbAutocreate })
    await peer.lead([leaderInfo(1), ...messages])
    t.regex(peer.log.join('\n'), new RegExp(`connection closed: unexpected ${messages.at(-1)!.type} `))
    await peer.endRole()
    await peer.lead([leaderInfo(2), diff, newLeader(2), uptodate])
    t.truthy(peer.subject.serving)
  })
}

test('BROADCAST-43: a scripted leader’s hole fails the validation of the trace', async (t) => {
  const peer = await ScriptedPeer.start(sids.voter)
  await t.throwsAsync(peer.lead([leaderInfo(1), diff, proposal(first + 1n)]), { message: /^BROADCAST-43/ })
})

test('BROADCAST-52: a follower handles a counter that overflows into its leader’s epoch as the spec does', async (t) => {
  const peer = await ScriptedPeer.start(sids.voter)
  await peer.lead([
    leaderInfo(1),
    { type: 'SNAP', zxid: makeZxid(0, lastCounter) },
    ...serve,
    proposal(makeZxid(1)),
  ])
  t.truthy(peer.subject.serving)
})

/** Mostly the valid zxid; once in `oneIn` times a neighbour, or one at the boundary of an epoch. */
function blur(random: Random, valid: Zxid, epoch: number, oneIn = 8): Zxid {
  if (random.below(oneIn) > 0) return valid
  const starts = [0, epoch, epoch + 1, epoch + 2].map((each) => makeZxid(each))
  return random.pick([valid, ...starts]) + random.pick([-2n, -1n, 0n, 1n])
}

/** Sometimes omits a message, or inserts a copy of another. */
function disorder<Message>(random: Random, messages: readonly Message[]): Message[] {
  return messages.flatMap((each) =>
    random.below(30) > 0 ? [each] : random.pick([[], [each, random.pick(messages)]]),
  )
}

function scriptLeader(
  random: Random,
  { epochs, tree }: EnsembleServer,
  isObserver: boolean,
): LeaderMessage[] {
  const epoch = epochs.accepted + random.pick([0, 1, 1, 2])
  const type = random.pick(['DIFF', 'TRUNC', 'SNAP'] as const)
  let last = type === 'DIFF' ? tree.lastProcessedZxid : blur(random, tree.lastProcessedZxid, epoch, 2)
  const uncommitted: Zxid[] = []
  const write = (): LeaderMessage => {
    if (uncommitted.length > 0 && random.below(3) > 0) {
      const zxid = blur(random, uncommitted.shift()!, epoch, 20)
      return { type: random.pick(['COMMIT', 'COMMITANDACTIVATE'] as const), zxid, nextLeader: 2n }
    }
    const beginsEpoch = epochOf(last) < epoch && random.below(3) === 0
    last = blur(random, beginsEpoch ? makeZxid(epoch, 1) : last + 1n, epoch)
    if (isObserver && random.below(3) > 0) return inform(last)
    uncommitted.push(last)
    return proposal(last)
  }
  const writes = (limit: number) => Array.from({ length: random.below(limit) }, write)
  const history: LeaderMessage[] = [leaderInfo(epoch), { type, zxid: last }, ...writes(4)]
  return disorder(random, [...history, newLeader(epoch), ...writes(3), uptodate, ...writes(6)])
}

function scriptLearner(random: Random, { epochs, tree, state }: EnsembleServer): LearnerMessage[] {
  const epoch = epochs.accepted + (state.startsWith('leading') ? 0 : 1)
  const ack = (counter: number): LearnerMessage => ({
    type: 'ACK',
    zxid: blur(random, makeZxid(epoch, counter), epoch),
  })
  const request = (): LearnerMessage => {
    const sessionId = random.pick([-1n, 0n, 7n, 7n])
    const timeout = random.pick([-(2 ** 31), -1, 0, 10_000, 2 ** 31 - 1])
    const op = random.pick([OpCode.createSession, OpCode.closeSession, random.pick(Object.values(OpCode))])
    if (random.below(3) > 0)
      return { type: 'REQUEST', sessionId, cxid: 0, op, body: sessionRecord(timeout), identities: [] }
    return random.pick<LearnerMessage>([
      { type: 'REVALIDATE', sessionId, timeout },
      { type: 'PING', touched: [{ sessionId, timeout }] },
    ])
  }
  const type = random.below(10) > 0 ? 'FOLLOWERINFO' : 'OBSERVERINFO'
  const currentEpoch = random.pick([-1, 0, 0, epochs.current, epochs.current, epoch])
  return disorder<LearnerMessage>(random, [
    { type, acceptedEpoch: epoch - 1, sid: BigInt(sids.peer), protocolVersion, configVersion: 0n },
    { type: 'ACKEPOCH', currentEpoch, lastZxid: blur(random, tree.lastProcessedZxid, epoch, 2) },
    ack(0),
    ...[1, 2, 3].flatMap((counter) => [request(), request(), ack(counter)]),
  ])
}

/** Runs several roles on one disk, since a packet may do its harm only in a later role. Records the messages in `sent`. */
async function runRoles(random: Random, sent: unknown[]): Promise<ScriptedPeer> {
  const isObserver = random.below(3) === 0
  const settings = { dbAutocreate: random.below(4) > 0, syncEnabled: random.below(2) > 0 }
  const peer = await ScriptedPeer.start(isObserver ? sids.observer : sids.voter, settings, {
    isDisorderly: true,
  })
  const record = <Script>(script: Script): Script => {
    sent.push(script)
    return script
  }
  for (let role = 0; role < 4; role++) {
    // ELECTION-22: a server without data isn't elected.
    if (isObserver || peer.subject.tree.lastProcessedZxid < 0n || random.below(3) > 0)
      await peer.lead(record(scriptLeader(random, peer.subject, isObserver)), () => random.pick([0, 20]))
    else for (let link = 0; link < 2; link++) await peer.follow(record(scriptLearner(random, peer.subject)))
    await peer.endRole()
  }
  await peer.finish(peer.subject.stop())
  return peer
}

inGate(test)(
  'BROADCAST-67: a member survives nearly valid packets with boundary zxids, in every role',
  async (t) => {
    const count = runs(500)
    const log: string[] = []
    for (let seed = firstSeed(count); seed < firstSeed(count) + count; seed++) {
      const sent: unknown[] = []
      try {
        log.push(...(await runRoles(new Random(seed), sent)).log)
      } catch (error) {
        t.fail(`seed ${seed}: ${inspect(error)}\nafter ${inspect(sent, { depth: 4 })}`)
      }
    }
    for (const reached of ['following: up to date', 'observing: up to date', 'in state uptodate'])
      t.true(log.join('\n').includes(reached), reached)
  },
)
