/**
 * Clients of simulated ensembles use recipes, and break no rule. `SIMULATED_RECIPES=n` takes n seeds. A failing run prints its
 * schedule for `zoospec simulate --schedule FILE`.
 */
// runner: computes, large
import test from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import type { Call } from '../../src/client/client-types.js'
import { Lock } from '../../src/client/recipes/lock.js'
import type { Client } from '../../src/client/recipes/client.js'
import { drawSchedule } from '../../src/simulate/ensemble/draw-schedule.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { LockWorkload } from '../../src/simulate/recipes/lock-workload.js'
import type { CommittedState } from '../../src/simulate/recipes/recipe-workload.js'
import { workloads } from '../../src/simulate/recipes/workloads.js'
import { recipesKeepRules, size } from '../support/simulation/simulated-recipes.js'
import { firstSeed } from '../support/runs.js'

const seeds = Number(process.env['SIMULATED_RECIPES'] ?? 1)

test(
  'LOCK-20, LOCK-40, LOCK-41, LOCK-42, LOCK-44, LOCK-51, SEMAPHORE-30, SEMAPHORE-31, SEMAPHORE-32, COUNTER-20, COUNTER-21, BARRIER-30, BARRIER-31, BARRIER-32, QUEUE-30, QUEUE-31, QUEUE-32, TOPIC-10, TOPIC-22, TOPIC-31, MEMBERSHIP-30, MEMBERSHIP-31, MEMBERSHIP-33, CLIENT-22: recipes keep their rules',
  recipesKeepRules,
  firstSeed(seeds),
  seeds,
)

test('the same seed gives the same run', async (t) => {
  const schedule = drawSchedule(7, { ...size, recipes: ['lock'] })
  const told = async () => {
    const lines: string[] = []
    await runSchedule(schedule, { told: (line) => lines.push(line) })
    return lines
  }
  const first = await told()
  t.true(first.length > 20)
  t.deepEqual(await told(), first)
})

test('CLIENT-50, CLIENT-65: processes that are told to end in an outage do so, and leave nothing', async (t) => {
  const end = { type: 'endClient', client: 0 } as const
  const schedule = {
    seed: 3,
    ...size,
    clients: 3,
    recipes: ['lock', 'queue'],
    faults: [
      { at: 1000, fault: { type: 'powerLoss', kind: 'ordered', for: 3000 } as const },
      ...[500, 1000, 2000].map((at) => ({ at, fault: end })),
    ],
  }
  const { violation, story } = await runSchedule(schedule)
  t.is(violation?.message, undefined, story.join('\n'))
})

test('CLIENT-24: a follower answers a client that wakes while the end of its session is committed', async (t) => {
  const { violation, story } = await runSchedule({
    seed: 940_056,
    ...size,
    recipes: Object.keys(workloads),
    faults: [{ at: 3740, fault: { type: 'pauseClient', client: 2, for: 1507 } }],
  })
  t.is(violation?.message, undefined, story.join('\n'))
})

/** Takes the lock as soon as the znode before its own is gone, without looking again. */
async function careless(client: Client, folder: string, { signal }: Call) {
  await client.create(folder).catch(() => {})
  const own = await client.create(`${folder}/lock-`, '', { ephemeral: true, sequential: true })
  try {
    const { children } = await client.getChildren(folder)
    const ahead = children[children.indexOf(own.path.slice(folder.length + 1)) - 1]
    if (ahead !== undefined)
      for await (const znode of client.watchData(`${folder}/${ahead}`, { signal })) if (znode === null) break
    return new Lock(client, own.path, own.stat.czxid, openAcl, () => client.delete(own.path))
  } catch (error) {
    await client.delete(own.path)
    throw error
  }
}

test('LOCK-13, LOCK-41: a client that takes the lock without looking again is detected', async (t) => {
  const schedule = { seed: 1, ...size, clients: 8, recipes: ['lock'], faults: [] }
  const recipes = { lock: (state: CommittedState) => new LockWorkload(state, careless) }
  const { violation, story } = await runSchedule(schedule, { recipes })
  t.is(violation?.rule, 'LOCK-41')
  t.regex(story.at(-1)!, /has the lock with token 0x/)
})
