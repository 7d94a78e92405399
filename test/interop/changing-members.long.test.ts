/** `reconfig` changes the members of an ensemble while clients write. No acknowledged write is lost or out of order. */
// runner: alone
import test, { type ExecutionContext } from 'ava'
import { isApacheInstalled } from './apache.js'
import { ChangingEnsemble } from './changing-ensemble.js'
import { ValidatedWriters } from './validated-writers.js'
import type { Kind } from './mixed-ensemble.js'
import { ifInstalled, rotate } from '../support/skips.js'

interface RunningEnsemble {
  readonly ensemble: ChangingEnsemble
  /** The members now. Clients write on them. */
  members: readonly number[]
}

/** Starts servers, adds them as voters, and removes and stops others. */
async function change(
  runningEnsemble: RunningEnsemble,
  { join = [], leave = [] }: { join?: readonly number[]; leave?: readonly number[] },
): Promise<void> {
  const { ensemble, members } = runningEnsemble
  for (const sid of join) ensemble.start(sid, [...members, sid])
  const stay = members.filter((sid) => !leave.includes(sid))
  await ensemble.reconfig((stay[0] ?? members[0])!, { vote: join, leave })
  runningEnsemble.members = [...stay, ...join]
  await ensemble.kill(...leave)
  await ensemble.untilServing(...runningEnsemble.members)
}

interface Procedure {
  /** The first members. */
  readonly from: readonly number[]
  /** Not for servers of one implementation alone. */
  readonly needsBoth?: true
  run(ensemble: RunningEnsemble): Promise<void>
}

const procedures: Readonly<Record<string, Procedure>> = {
  'one server grows to three, then five, and shrinks to one': {
    from: [1],
    async run(ensemble) {
      await change(ensemble, { join: [2] })
      await change(ensemble, { join: [3] })
      await change(ensemble, { join: [4, 5] })
      await change(ensemble, { leave: [1, 5] })
      await change(ensemble, { leave: [2] })
      await change(ensemble, { leave: [3] })
    },
  },
  'each server is replaced by another': {
    from: [1, 2, 3],
    async run(ensemble) {
      for (const [old, next] of [
        [1, 4],
        [2, 5],
        [3, 6],
      ] as const)
        await change(ensemble, { join: [next], leave: [old] })
    },
  },
  'the leader is removed, and returns': {
    from: [1, 2, 3],
    async run(runningEnsemble) {
      const { ensemble, members } = runningEnsemble
      for (let turn = 0; turn < 2; turn++) {
        const leader = await ensemble.untilServing(...members)
        await change(runningEnsemble, { leave: [leader] })
        await change(runningEnsemble, { join: [leader] })
      }
    },
  },
  'each server moves to other ports': {
    from: [1, 2, 3],
    async run(runningEnsemble) {
      const { ensemble } = runningEnsemble
      for (const sid of [1, 2, 3]) {
        await ensemble.move(sid, 'client', 'quorum', 'election')
        await ensemble.reconfig(sid === 1 ? 2 : 1, { vote: [sid] })
        await ensemble.untilServing(1, 2, 3)
      }
    },
  },
  'the other implementation takes over the files of each server': {
    from: [1],
    needsBoth: true,
    async run(runningEnsemble) {
      await change(runningEnsemble, { join: [2, 3] })
      const { ensemble } = runningEnsemble
      for (let turn = 0; turn < 2; turn++) {
        for (const sid of runningEnsemble.members) {
          await ensemble.kill(sid)
          ensemble.handOver(sid)
          ensemble.start(sid)
          await ensemble.untilServing(...runningEnsemble.members)
        }
        await change(runningEnsemble, turn === 0 ? { leave: [1] } : { join: [4] })
      }
    },
  },
  'an observer becomes a voter, and the leader an observer': {
    from: [1, 2, 3],
    async run(runningEnsemble) {
      const { ensemble } = runningEnsemble
      ensemble.start(4, [1, 2, 3, 4])
      await ensemble.reconfig(1, { observe: [4] })
      runningEnsemble.members = [1, 2, 3, 4]
      await ensemble.untilServing(...runningEnsemble.members)
      // An observer doesn't count as up to date, so it leaves before it returns as a voter.
      await ensemble.reconfig(1, { vote: [4] })
      await ensemble.untilServing(...runningEnsemble.members)
      const leader = await ensemble.untilServing(...runningEnsemble.members)
      await ensemble.reconfig(leader, { observe: [leader] })
      await ensemble.untilServing(...runningEnsemble.members)
    },
  },
  'a running server is removed in each role, and added again as a voter that is needed': {
    from: [1],
    async run(runningEnsemble) {
      const { ensemble } = runningEnsemble
      ensemble.start(2, [1, 2])
      await ensemble.reconfig(1, { observe: [2] })
      await ensemble.untilServing(1, 2)
      for (const ports of [[], ['client', 'quorum', 'election']] as const) {
        await ensemble.reconfig(1, { leave: [2] })
        await ensemble.move(2, ...ports)
        await ensemble.reconfig(1, { vote: [2] })
        await ensemble.untilServing(1, 2)
      }
      runningEnsemble.members = [1, 2]
    },
  },
}

async function validated(
  t: ExecutionContext,
  kinds: readonly Kind[],
  { from, run }: Procedure,
): Promise<void> {
  t.timeout(240_000)
  const ensemble = await ChangingEnsemble.of(kinds)
  t.teardown(() => ensemble.stop())
  for (const sid of from) ensemble.start(sid, from)
  await ensemble.untilServing(...from)
  const running = { ensemble, members: from }
  const writers = new ValidatedWriters(() => running.members.map((sid) => ensemble.clientPort(sid)))
  t.teardown(() => writers.stop())
  await run(running)
  await writers.stop()
  const { acknowledged, maxPause, lostSessions } = writers
  t.log(`${acknowledged.length} writes, the longest pause ${Math.round(maxPause)} ms`)
  t.deepEqual(await writers.validate(running.members.map((sid) => ensemble.clientPort(sid))), [])
  t.is(lostSessions, 0)
}

const ensembles: Readonly<Record<string, readonly Kind[]>> = {
  'Apache’s servers': ['apache', 'apache', 'apache', 'apache', 'apache', 'apache'],
  'zoospec’s servers': ['zoospec', 'zoospec', 'zoospec', 'zoospec', 'zoospec', 'zoospec'],
  'servers of both, Apache’s first': ['apache', 'zoospec', 'apache', 'zoospec', 'apache', 'zoospec'],
  'servers of both, zoospec’s first': ['zoospec', 'apache', 'zoospec', 'apache', 'zoospec', 'apache'],
}

const trials = Object.entries(ensembles).flatMap(([whose, kinds]) =>
  Object.entries(procedures)
    .filter(([, { needsBoth }]) => !needsBoth || new Set(kinds).size > 1)
    .map(([name, procedure]) => ({ title: `RECONFIGURATION-80, 81: ${name}, ${whose}`, kinds, procedure })),
)
for (const [declare, { title, kinds, procedure }] of rotate(test.serial, trials, 6))
  ifInstalled(
    isApacheInstalled || !kinds.includes('apache'),
    'zookeeper',
    declare,
  )(title, (t) => validated(t, kinds, procedure))

test.serial(
  'RECONFIGURATION-22: servers that can’t change their zoo.cfg restart with the new members',
  async (t) => {
    t.timeout(120_000)
    const ensemble = await ChangingEnsemble.of(['zoospec', 'zoospec', 'zoospec', 'zoospec'])
    t.teardown(() => ensemble.stop())
    for (const sid of [1, 2, 3, 4]) ensemble.lockSettings(sid)
    for (const sid of [1, 2, 3]) ensemble.start(sid, [1, 2, 3])
    await ensemble.untilServing(1, 2, 3)
    ensemble.start(4, [1, 2, 3, 4])
    await ensemble.reconfig(1, { vote: [4] })
    await ensemble.reconfig(1, { leave: [2, 3] })
    await ensemble.untilServing(1, 2, 3, 4)
    await ensemble.kill(1, 2, 3, 4)
    for (const sid of [1, 4]) ensemble.start(sid)
    await ensemble.untilServing(1, 4) // no majority of the first three
    const members = (await ensemble.configurationOf(1)).slice(0, -1)
    t.deepEqual(members, [ensemble.line(1), ensemble.line(4)])
  },
)
