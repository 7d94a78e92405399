/** The thread in which `zoospec/check` runs one check. An error that ends it rejects the caller's promise. */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { parentPort, workerData } from 'node:worker_threads'
import { type CheckOptions, OptionError } from '../plan/check-options.js'
import { planChecks } from '../plan/check-plan.js'
import { validateBounds } from '../plan/validate-options.js'
import type { CheckEvent } from '../run/context.js'
import { leavesProof, onAllProtocols } from '../run/evidence.js'
import { runPlan } from '../run/run-plan.js'
import type { CheckSummary } from './check.js'
import { engine } from './engine.js'
import { createHost } from './host.js'

const start = workerData as { readonly options: CheckOptions; readonly isAborted?: boolean }
const stop = new AbortController()
if (start.isAborted) stop.abort()
parentPort!.on('message', () => stop.abort())
parentPort!.postMessage(await runCheck(start.options, stop.signal))

async function runCheck(options: CheckOptions, signal: AbortSignal): Promise<CheckSummary> {
  validateBounds(options, engine.models)
  const host = createHost()
  const plans = await planChecks({ ...options, format: 'json' }, engine, host)
  if (plans.length > 1)
    throw new OptionError(
      `${options.variant} contains ${plans.length} variants; call check for each of their files`,
    )
  const plan = plans[0]!
  // A mistyped directory must not cost a long run.
  if (plan.out !== undefined) mkdirSync(plan.out, { recursive: true })
  const warnings: string[] = []
  const emit = (event: CheckEvent) => void (event.type === 'warning' && warnings.push(event.text))
  const report = await runPlan(plan, { engine, host, signal, emit })
  const runs = [...onAllProtocols(report), ...(report.upgrade?.runs ?? [])]
  const lost = runs.find((run) => run.lost)?.lost
  if (lost !== undefined) throw new Error(lost)
  if (plan.out !== undefined) await host.writeReport(join(plan.out, 'report.md'), [{ plan, report }])
  return {
    verdict: report.verdict,
    exitCode: report.exitCode,
    counterexamples: runs.flatMap(({ result, violations }) =>
      violations.slice(0, result.violations.length).map(({ counterexample }) => counterexample),
    ),
    leavesProof: leavesProof(report),
    warnings,
  }
}
