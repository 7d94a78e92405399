/** Makes all of a change run in mixed-version ensembles, or finds out which parts of it never did. */
import type { Variant } from '../../../../spec/variants/variant.js'
import { coveredByAll, type CoverageSummary } from '../../coverage/coverage.js'
import { oneThread } from '../../engine/engine-options.js'
import type { ModelRequest } from '../../model/counterexample.js'
import { namesServers } from '../../upgrade/mixed-requests.js'
import type { ReachingRun } from '../../upgrade/reaching-runs.js'
import { findUnreachedTransitions, findUnshownPart } from '../../upgrade/unmixed-parts.js'
import { formatMarked, formatUntested } from '../../upgrade/untested-code.js'
import type { MixedRun } from '../../upgrade/upgrade-advice.js'
import { specMachines } from '../../variants/spec-machines.js'
import type { CheckHost, Engine } from '../context.js'

export type Reach =
  /** `assumption` is empty, or a sentence about the lines that are marked as unreachable. */
  | { readonly kind: 'complete'; readonly assumption: string }
  | { readonly kind: 'incomplete'; readonly reason: string }
  | { readonly kind: 'broken'; readonly run: MixedRun }

export interface ReachCheck {
  readonly on: Engine
  readonly host: CheckHost
  readonly file: string
  /** The runs to take, until nothing is missing. */
  readonly runs: readonly ReachingRun[]
  /** The coverage of earlier runs that count as mixed. */
  readonly earlier: readonly CoverageSummary[]
  readonly onRun: (request: ModelRequest) => void
  readonly signal: AbortSignal
}

export async function reachChanges(
  variant: Variant,
  { on, host, file, runs, earlier, onRun, signal }: ReachCheck,
): Promise<Reach> {
  const all = [...earlier]

  function assess(): Reach {
    const covered = coveredByAll(all)
    const code = host.findSkippedCode(file, covered.blocks ?? {})
    const transitions = findUnreachedTransitions(variant, specMachines, covered, namesServers(variant))
    const reason = findUnshownPart(covered) ?? formatUntested(code, transitions)
    return reason ? { kind: 'incomplete', reason } : { kind: 'complete', assumption: formatMarked(code) }
  }

  for (const { mixed, request, limits, isOwn } of runs) {
    // A machine's transitions are known only once a model has run it, so none of the variant's own runs is skipped.
    if (signal.aborted) break
    if (!isOwn && assess().kind === 'complete') continue
    onRun(request)
    const options = { ...oneThread, ...limits }
    const result = await on.runCheck(request, options, () => {}, signal)
    if (result.violations.length > 0) return { kind: 'broken', run: { mixed, request, result } }
    all.push(result.covered)
  }
  return assess()
}
