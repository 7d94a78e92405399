/** Servers with one mistake in their code: an assertion stops each before it acknowledges. `lost-order.test.ts` has those of the log and of truncation. */
// runner: computes, large
import test, { type ExecutionContext } from 'ava'
import type { SimulatedMember } from '../../src/simulate/ensemble/simulated-member.js'
import { counterOf } from '../../src/core/tree/zxid.js'
import { importMutated } from '../../tools/mutants/import-mutated.js'
import { mutants } from '../../tools/mutants/list/index.js'
import { type Bench } from '../support/bench.js'
import type { BrokenEnsemble } from '../support/broken-ensemble.js'
import { create } from '../support/requests.js'

const mutated = <Module>(support: string, id: string) =>
  importMutated(
    `dist/test/support/${support}.js`,
    mutants.find((each) => each.id === id)!,
  ) as Promise<Module>

async function ensembleWith(mistake: string, clients = 3): Promise<BrokenEnsemble> {
  const broken = await mutated<{ BrokenEnsemble: typeof BrokenEnsemble }>('broken-ensemble', mistake)
  const ensemble = new broken.BrokenEnsemble(1, clients)
  ensemble.start()
  return ensemble
}

/** Runs until the first error, which must be the assertion's. @returns the server, and the first zxid in the message */
async function stopped(t: ExecutionContext, ensemble: BrokenEnsemble, assertion: RegExp) {
  await ensemble.run()
  const [error = 'no error'] = ensemble.errors
  t.regex(error, assertion)
  return { sid: BigInt(/^server (\d)/.exec(error)?.[1] ?? 0), zxid: BigInt(/0x\w+/.exec(error)?.[0] ?? 0) }
}

/** Kills a follower, and starts it when it has missed some writes. */
async function restartFollower(
  ensemble: BrokenEnsemble,
  before?: (follower: SimulatedMember) => unknown,
): Promise<void> {
  await ensemble.run(() => ensemble.members.every(({ server }) => server?.core !== undefined))
  // A server that starts late may have made the mistake already.
  if (ensemble.errors.length > 0) return
  const follower = ensemble.members.find(({ server }) => server?.mode === 'following')!
  await before?.(follower)
  follower.crash('kill')
  const { commits } = ensemble.counts
  await ensemble.run(() => ensemble.counts.commits > commits + 5)
  ensemble.sent.length = 0
  follower.start()
}

test.serial('SERVICE-41: a standalone server that applies a write twice answers no more', async (t) => {
  const broken = await mutated<{ Bench: typeof Bench }>('bench', 'standalone-write-stays-proposed')
  const bench = new broken.Bench()
  bench.connect(1)
  bench.send(1, 1, create('/a'))
  t.throws(() => bench.durable(), { message: /the tree rise, but 0x1 follows 0x1/ })
  bench.core.flush()
  t.deepEqual(bench.xids(1), [])
})

test.serial('SERVICE-20: a standalone server that doesn’t count a write doesn’t answer it', async (t) => {
  const broken = await mutated<{ Bench: typeof Bench }>('bench', 'standalone-write-does-not-count')
  const bench = new broken.Bench()
  bench.connect(1)
  bench.send(1, 1, create('/a'))
  t.throws(() => bench.durable(), { message: /a commit follows its proposal/ })
  bench.core.flush()
  t.deepEqual(bench.xids(1), [])
})

/** An error after a sync of the leader's own log is not caught, and ends its process. */
const ofLeaders = [
  ['BROADCAST-53', 'proposal-does-not-count', /the log is said to have/],
  ['BROADCAST-54', 'committed-proposal-stays-outstanding', /commits rise/],
  ['BROADCAST-54', 'proposal-in-the-committed-log', /in the committed log: must be later/],
  ['SERVICE-20', 'leader-logs-again-at-the-commit', /the log rise, but /],
  ['SERVICE-26', 'leader-applies-what-it-has-not-logged', /logged before it is applied/],
  ['BROADCAST-30', 'leader-writes-its-epoch-as-accepted', /stops .* no ACK precedes its fsync/],
] as const

for (const [rule, mistake, assertion] of ofLeaders)
  test.serial(`${rule}: the mistake ${mistake} stops a leader before any client has a session`, async (t) => {
    const ensemble = await ensembleWith(mistake, 1)
    await stopped(t, ensemble, assertion)
    await ensemble.drain()
    t.false(ensemble.clients.some(({ isReady }) => isReady))
  })

test.serial(
  'BROADCAST-51: a leader that gives a zxid twice stops before either write is answered',
  async (t) => {
    const ensemble = await ensembleWith('leader-numbers-from-its-tree')
    const { zxid } = await stopped(t, ensemble, /stops .* a transaction with zxid \w+: must be/)
    await ensemble.drain()
    t.true(ensemble.shared.acknowledged < zxid)
  },
)

const ofFollowers = [
  ['BROADCAST-52', 'ack-before-fsync', /stops .* no ACK precedes its fsync/],
  ['BROADCAST-47', 'newleader-acked-before-the-epoch-is-written', /stops .* no ACK precedes its fsync/],
  ['BROADCAST-52', 'follower-logs-its-oldest-proposal', /stops .* acknowledged in order, but /],
] as const

for (const [rule, mistake, assertion] of ofFollowers)
  test.serial(`${rule}: the mistake ${mistake} stops a follower before its ACK`, async (t) => {
    const ensemble = await ensembleWith(mistake)
    const { sid, zxid } = await stopped(t, ensemble, assertion)
    await ensemble.drain()
    t.false(ensemble.sentBy(sid).some((message) => message.type === 'ACK' && message.zxid === zxid))
  })

const typesSentBy = (ensemble: BrokenEnsemble, sid: bigint) => ensemble.sentBy(sid).map(({ type }) => type)

test.serial(
  'BROADCAST-44: a follower that applies a DIFF twice stops before it acknowledges NEWLEADER',
  async (t) => {
    const ensemble = await ensembleWith('diff-applied-before-it-is-logged-too')
    await restartFollower(ensemble)
    const { sid } = await stopped(t, ensemble, /stops .* the tree rise, but .*MemberData\.apply/s)
    await ensemble.drain()
    t.deepEqual(typesSentBy(ensemble, sid), ['FOLLOWERINFO', 'ACKEPOCH'])
  },
)

test.serial(
  'BROADCAST-79: a follower that begins an epoch before it has accepted it stops without ACKEPOCH',
  async (t) => {
    const ensemble = await ensembleWith('learner-writes-an-offered-epoch-as-current')
    const { sid } = await stopped(t, ensemble, /stops .* accepted before it is current/)
    t.deepEqual(typesSentBy(ensemble, sid), ['FOLLOWERINFO'])
  },
)

test.serial('BROADCAST-79: a follower that accepts an earlier epoch stops without ACKEPOCH', async (t) => {
  const ensemble = await ensembleWith('earlier-epoch-taken-for-a-new-one')
  await restartFollower(ensemble, ({ server }) => {
    // As if a leader had offered this epoch, and died.
    const { epochs } = server!['data']
    void epochs.writeAccepted(5)
    return ensemble.run(() => epochs.accepted === 5)
  })
  const { sid } = await stopped(t, ensemble, /stops .* never goes back/)
  t.deepEqual(typesSentBy(ensemble, sid), ['FOLLOWERINFO'])
})

// The tree changes only after UPTODATE, so this assertion can't prevent the ACK of NEWLEADER.
test.serial(
  'BROADCAST-45: a follower that doesn’t wait for its snapshot stops before it acknowledges a proposal',
  async (t) => {
    const ensemble = await ensembleWith('learner-does-not-wait-for-its-snapshot', 8)
    await restartFollower(ensemble, (follower) => {
      follower.wipe()
      follower.diskFactor = 20
    })
    const { sid } = await stopped(t, ensemble, /stops .* a snapshot that replaces the log/)
    t.false(ensemble.sentBy(sid).some((message) => message.type === 'ACK' && counterOf(message.zxid) > 0n))
  },
)
