/** Runs the search at larger bounds for one model, on the real engine or on one that explores nothing. */
import type { CoverageSummary } from '../../../src/check/coverage/coverage.js'
import { engine } from '../../../src/check/io/engine.js'
import { oneThread } from '../../../src/check/engine/engine-options.js'
import type { Engine } from '../../../src/check/run/context.js'
import { Search, type SearchOptions, type Stage } from '../../../src/check/run/search/search-models.js'
import type { Job } from '../../../src/check/engine/jobs.js'
import { ModelSearch, type SearchScope } from '../../../src/check/larger-bounds/model-search.js'
import type { CompleteRun } from '../../../src/check/larger-bounds/probe.js'
import type { Bounds } from '../../../src/check/larger-bounds/raise-bounds.js'
import { smallEngine } from '../../support/small-engine.js'

export const { signal } = new AbortController()

export const modelNamed = (name: string) => engine.models.find((model) => model.name === name)!

export const quietResult = () =>
  smallEngine().runCheck({ model: 'quiet', bounds: {} }, oneThread, () => {}, signal)

type Options = SearchScope & Partial<SearchOptions> & { readonly stages?: readonly Stage[] }

/** Stops after the stages, without looking for smaller bounds. */
export async function startSearch(run: CompleteRun, options: Options = {}) {
  const model = new ModelSearch(run, options)
  const search = await new Search([model], { on: engine, workers: 1, signal, ...options }).run(options.stages)
  return { model, search }
}

export async function searchBeyond(run: CompleteRun, options: Options = {}) {
  const { model, search } = await startSearch(run, options)
  return (await search.finish()).get(model)!
}

/** Each of its explorations ends at its limit, and each walk and sweep finds nothing. `asked` lists them. */
export function idleEngine(coveredAt: (bounds: Bounds) => CoverageSummary) {
  const asked: { bounds: Bounds; states?: number | undefined; workers?: number; job?: Job }[] = []
  const runJob = async (job: Job) => {
    const { bounds } = job.request
    asked.push({ bounds, job })
    return 'sweep' in job
      ? { complete: [], states: 0, suspect: null, difference: null, covered: { transitions: [] } }
      : { met: [], walked: {}, covered: coveredAt(bounds) }
  }
  const on: Engine = {
    ...smallEngine(),
    runJob: runJob as Engine['runJob'],
    findBoundsOfRelatedBugs: engine.findBoundsOfRelatedBugs,
    async runCheck({ bounds }, { states, workers }) {
      asked.push({ bounds, states, workers })
      return { ...(await quietResult()), distinct: states!, exhausted: false, covered: coveredAt(bounds) }
    },
  }
  return { on, asked }
}
