/** Wraps the checker's `Engine`, so that the pass on Apache's protocol skips each run in which no step depended on the protocol. */
import type { CoverageSummary } from '../coverage/coverage.js'
import type { ModelRequest } from '../model/counterexample.js'
import { isOnApache, withoutRepairs } from '../model/protocol.js'
import { canonical } from '../values/canonical.js'
import type { Engine } from './context.js'

export function reusingRuns(engine: Engine): Engine {
  const independent = new Map<string, unknown>()

  /**
   * @param limits everything besides the request on which the result depends
   * @param coverageOfPass undefined for a run with a violation, because its counterexample names the protocol
   */
  async function once<Result>(
    request: ModelRequest,
    limits: object,
    signal: AbortSignal,
    run: () => Promise<Result>,
    coverageOfPass: (result: Result) => CoverageSummary | undefined,
  ): Promise<Result> {
    // The coverage of an upgrade doesn't include the steps of old servers.
    if (request.bounds['upgrade']) return run()
    const key = canonical(withoutRepairs(request, [])) + JSON.stringify(limits)
    if (isOnApache(request)) return (independent.get(key) as Result | undefined) ?? run()
    const result = await run()
    const covered = coverageOfPass(result)
    if (covered !== undefined && !covered.dependsOnProtocol && !signal.aborted) independent.set(key, result)
    return result
  }

  return {
    ...engine,
    runCheck(request, options, onProgress, signal) {
      const run = () => engine.runCheck(request, options, onProgress, signal)
      // A resumed run hasn't seen all of its steps, and walks may leave a record.
      if (options.resume || options.walk) return run()
      const { depth, states, maxViolations } = options
      return once(request, { depth, states, maxViolations }, signal, run, ({ violations, covered }) =>
        violations.length === 0 ? covered : undefined,
      )
    },
    runJob(job, signal) {
      const { request, ...limits } = job
      return once(
        request,
        limits,
        signal,
        () => engine.runJob(job, signal),
        (done) => (done && 'met' in done && done.met.length > 0 ? undefined : done?.covered),
      )
    },
  }
}
