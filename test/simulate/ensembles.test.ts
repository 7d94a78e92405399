/**
 * Simulated ensembles with faults break no rule. `SIMULATED_ENSEMBLES=n` takes n seeds. A failing run prints its schedule for
 * `zoospec simulate --schedule FILE`.
 */
// runner: computes, large
import test from 'ava'
import type { Size } from '../../src/simulate/ensemble/draw-schedule.js'
import type { Fault } from '../../src/simulate/ensemble/fault.js'
import { scheduleText } from '../../src/simulate/ensemble/schedule-file.js'
import { search } from '../../src/simulate/ensemble/search.js'
import { firstSeed } from '../support/runs.js'

const seeds = Number(process.env['SIMULATED_ENSEMBLES'] ?? 5)
/** Milliseconds of simulated time: with few seeds, quick ones. */
const duration = process.env['SIMULATED_ENSEMBLES'] === undefined ? 15_000 : 40_000

interface SearchSize extends Size {
  /** The kinds of faults; all by default. */
  readonly only?: readonly Fault['type'][]
}

const searches: readonly SearchSize[] = [
  { servers: 3, observers: 1, clients: 4, duration },
  { servers: 5, observers: 0, clients: 4, duration },
  { servers: 3, observers: 0, clients: 3, duration },
  { servers: 4, observers: 2, clients: 5, duration },
  { servers: 3, observers: 0, clients: 6, duration, only: ['powerLoss', 'slowDisk'] },
  { servers: 3, observers: 0, clients: 6, duration, only: ['setClock', 'isolate', 'reset', 'loseClient'] },
  { servers: 3, observers: 1, clients: 4, duration, localSessions: true },
]
/** The checks of a run in short; src/simulate/README.md has them all. */
const rules =
  'SERVICE-20, SERVICE-22, SERVICE-23, SERVICE-24, SERVICE-26, SERVICE-33, SERVICE-40, SERVICE-42, SERVICE-47, SERVICE-55, SERVICE-56, ' +
  'SESSION-11, SESSION-34, SESSION-50, SESSION-51, BROADCAST-70, BROADCAST-71, BROADCAST-74, BROADCAST-85'

for (const [at, { only, ...size }] of searches.entries())
  test.serial(
    `${size.servers} voters and ${size.observers} observers keep the rules, ${only?.join(', ') ?? 'with all faults'}${size.localSessions === true ? ', with local sessions' : ''} (${rules})`,
    async (t) => {
      if (process.env['SIMULATED_ENSEMBLES'] !== undefined) t.timeout(1_200_000)
      const count = Math.ceil(seeds / searches.length)
      let validated = 0
      let unvalidated = 0
      let elections = 0
      let reached = 0
      let readOnly = 0
      for await (const run of search(size, firstSeed(count) + at * 100_000, count, { only })) {
        const { violation } = run.result
        if (violation !== undefined)
          return t.fail(`${violation.rule}: ${violation.message}\nschedule:\n${scheduleText(run.schedule)}`)
        validated += run.result.validated
        unvalidated += run.result.unvalidated
        elections += run.result.elections
        reached = run.reached
        readOnly += run.result.readOnly
      }
      t.log(
        `${count} runs, ${elections} elections, ${validated} reads judged, ${readOnly} of servers without a quorum, ${reached} turns with faults reached`,
      )
      t.true(
        elections >= count && validated > 50 * count && unvalidated < validated / 20,
        `${elections} ${validated} ${unvalidated}`,
      )
    },
  )
