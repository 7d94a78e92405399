/** Locks, leaders, members, semaphores and counters of several processes hold while servers, connections and processes fail. */
// runner: alone
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { isApacheInstalled } from './apache.js'
import { RecipeProcesses } from './recipe-processes.js'
import { sessionTimeout } from './recipes-on-trial.js'
import { ifInstalled, rotate } from '../support/skips.js'

const faults: Readonly<Record<string, (all: RecipeProcesses) => Promise<void>>> = {
  'the leading server is killed': async ({ ensemble }) => {
    const leader = await ensemble.untilServing(...ensemble.sids)
    await ensemble.kill(leader)
    await sleep(2000)
    ensemble.start(leader)
  },
  'a holder is stopped until another has the lock': async (all) => {
    const { name } = await all.next(
      (each) => each.recipe === 'lock' && each.type === 'fact' && each.fact.type === 'token',
    )
    all.signal(name, 'SIGSTOP')
    await sleep(sessionTimeout + 2000)
    all.signal(name, 'SIGCONT')
  },
  'connections lose answers and requests': async (all) => {
    for (let times = 0; times < 20; times++) {
      const what = times % 2 === 0 ? 'answers' : 'everything'
      await all.lose(what, 20 + 10 * times)
      await sleep(400)
    }
  },
}

for (const [declare, [fault, happen]] of rotate(test.serial, Object.entries(faults), 3))
  for (const kind of ['zoospec', 'apache'] as const) {
    const run = ifInstalled(kind === 'zoospec' || isApacheInstalled, 'zookeeper', declare)
    run(`LOCK-40, MEMBERSHIP-33, ${kind}: recipes hold when ${fault}`, async (t) => {
      const all = await RecipeProcesses.start(kind)
      try {
        await happen(all)
        await all.allTakeTurns()
        t.deepEqual(await all.validate(), [])
        t.true(
          all.reports.some(({ type }) => type === 'lost'),
          'the fault was not noticed',
        )
      } finally {
        await all.stop()
      }
    })
  }
