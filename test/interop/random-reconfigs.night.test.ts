/** Random changes of members, with servers that are killed meanwhile. No acknowledged write is lost or out of order. */
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { Random } from '../../src/base/random/random.js'
import { isApacheInstalled } from './apache.js'
import { ChangingEnsemble } from './changing-ensemble.js'
import { ValidatedWriters } from './validated-writers.js'
import type { Kind } from './mixed-ensemble.js'
import { seed } from '../support/runs.js'
import { skipMissing } from '../support/skips.js'

const duration = 30_000

/** So many of these, each once. */
function some(random: Random, all: readonly number[], count: number): readonly number[] {
  const left = [...all]
  return Array.from(
    { length: Math.min(count, all.length) },
    () => left.splice(random.below(left.length), 1)[0]!,
  )
}

const ensembles: Readonly<Record<string, readonly Kind[]>> = {
  'zoospec’s servers': ['zoospec', 'zoospec', 'zoospec', 'zoospec', 'zoospec', 'zoospec'],
  'servers of both': ['apache', 'zoospec', 'zoospec', 'apache', 'zoospec', 'apache'],
}

for (const [whose, kinds] of Object.entries(ensembles)) {
  const title = `RECONFIGURATION-80, 81, 85: random changes while ${whose} are killed, seed ${seed}`
  if (kinds.includes('apache') && !isApacheInstalled) skipMissing(title, 'zookeeper')
  else
    test.serial(title, async (t) => {
      t.timeout(duration + 120_000)
      const random = new Random(seed)
      const ensemble = await ChangingEnsemble.of(kinds)
      t.teardown(() => ensemble.stop())
      let voters: readonly number[] = [1, 2, 3]
      for (const sid of voters) ensemble.start(sid, voters)
      await ensemble.untilServing(...voters)
      const writers = new ValidatedWriters(() => voters.map((sid) => ensemble.clientPort(sid)))
      t.teardown(() => writers.stop())
      for (const end = Date.now() + duration; Date.now() < end;) {
        const spare = kinds.map((_, at) => at + 1).filter((sid) => !voters.includes(sid))
        const vote = voters.length < 5 ? some(random, spare, random.below(3)) : []
        const leave = some(random, voters, Math.min(random.below(3), voters.length - 2))
        if (vote.length + leave.length === 0) continue
        const stay = voters.filter((sid) => !leave.includes(sid))
        const victim = some(random, voters, 1)[0]!
        const through = stay.find((sid) => sid !== victim) ?? stay[0]!
        t.log(`${voters.join()}: ${vote.join()} join, ${leave.join()} leave, ${victim} is killed`)
        for (const sid of vote) ensemble.start(sid, [...voters, sid])
        await Promise.all([
          ensemble.reconfig(through, { vote, leave }),
          sleep(random.below(1500)).then(async () => {
            await ensemble.kill(victim)
            await sleep(random.below(500))
            ensemble.start(victim)
          }),
        ])
        voters = [...stay, ...vote]
        await ensemble.untilServing(...voters)
        await ensemble.kill(...leave)
      }
      await writers.stop()
      const { acknowledged, maxPause } = writers
      t.log(`${acknowledged.length} writes, the longest pause ${Math.round(maxPause)} ms`)
      t.deepEqual(await writers.validate(voters.map((sid) => ensemble.clientPort(sid))), [])
    })
}
