/** Turns a model's run into its final result: compares it with the proof, samples an upgrade, and notes what the verdict leaves out. */
import type { CoverageSummary } from '../coverage/coverage.js'
import { violationsIn } from '../engine/check-result.js'
import type { CompleteRun } from '../larger-bounds/probe.js'
import type { LargerBounds } from '../larger-bounds/reached-bounds.js'
import { adviseOnBounds } from '../larger-bounds/summarize-search.js'
import type { ModelOption } from '../model/model-options.js'
import type { CheckPlan } from '../plan/check-plan.js'
import type { ProofComparison } from '../proof/within-proof.js'
import type { ResultAdditions } from '../report/format-result.js'
import { besideSpec } from './beside-spec.js'
import type { CheckContext } from './context.js'
import { describeRun } from './describe-run.js'
import type { ModelResult } from './evidence.js'
import { isFurtherModel, withinOwnFaults } from './run-scope.js'
import { proofOf } from './search/compare-with-proof.js'
import { sampleUpgrade } from './upgrade/sample-upgrade.js'
import { limitsOf } from './verdict-limits.js'

/** A model's run within its own bounds. */
export interface OwnRun extends Omit<CompleteRun, 'model'> {
  /** Undefined if only a file knows the bounds. */
  readonly model: ModelOption | undefined
  /** The result of the preliminary run without faults, if there was one. */
  readonly before: Pick<ResultAdditions, 'withoutFaults'>
}

/** What the search at larger bounds has added to a run. */
export interface SearchedModel {
  /** The result of the run, as the search has revised it. */
  readonly result: OwnRun['result']
  readonly found: LargerBounds
  readonly covered: CoverageSummary
}

export const isComplete = (run: OwnRun): run is OwnRun & CompleteRun =>
  run.model !== undefined && run.result.exhausted && violationsIn(run.result).length === 0

/** @param known a comparison with the proof that the search has made already */
export async function finishModel(
  run: OwnRun,
  plan: CheckPlan,
  context: CheckContext,
  searched?: SearchedModel,
  known?: ProofComparison,
): Promise<ModelResult> {
  const { request, model } = run
  const { result } = searched ?? run
  const isMain = !isFurtherModel(run, plan)
  const proof = model && isMain ? await proofOf({ request, model, result }, plan, context, known) : undefined
  const upgrade =
    result.verdict === 'holds' &&
    (await sampleUpgrade(besideSpec(context.engine), plan, request, context.signal))
  const additions = {
    ...(searched?.found ??
      (isMain && isComplete(run) && { beyond: adviseOnBounds(withinOwnFaults(run, plan)) })),
    ...limitsOf(run, plan, context),
    ...run.before,
    ...(proof && { proof }),
    ...(upgrade && { upgrade }),
  }
  const finished = {
    ...(await describeRun({ request, result, additions }, plan, context)),
    searched: searched?.covered,
  }
  context.emit({ type: 'model', model: finished })
  return finished
}
