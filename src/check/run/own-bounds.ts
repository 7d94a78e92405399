/** The stages that explore each model within the bounds of its request. */
import { type Progress, violationsIn } from '../engine/check-result.js'
import type { ModelRequest } from '../model/counterexample.js'
import { isFinalPass } from '../model/final-pass.js'
import { defaultsOf, type ModelOption } from '../model/model-options.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { besideSpec } from './beside-spec.js'
import type { CheckContext } from './context.js'
import { hasViolation, type ModelResult } from './evidence.js'
import { finishModel, isComplete, type OwnRun } from './finish-model.js'

/** Finishes each model at once, unless larger bounds may still change its verdict. Then it waits, and so do the models behind it. */
export async function checkOwnBounds(
  plan: CheckPlan,
  context: CheckContext,
): Promise<{ readonly finished: readonly ModelResult[]; readonly waiting: readonly OwnRun[] }> {
  const hasSearch = (plan.variant !== undefined && plan.beyond) || plan.minutes !== undefined
  const finished: ModelResult[] = []
  const waiting: OwnRun[] = []
  // Larger bounds can't change the verdict of a variant that is violated.
  let isViolated = false
  for (const request of plan.requests) {
    if (context.signal.aborted || isSuperfluous(request, finished, plan, context)) break
    const run = await explore(request, plan, context)
    waiting.push(run)
    isViolated ||= run.result.verdict === 'violated'
    if (!hasSearch || isViolated || !waiting.some(isComplete))
      for (const each of waiting.splice(0))
        finished.push(await finishModel(each, { ...plan, beyond: plan.beyond && !isViolated }, context))
    else if (isComplete(run)) context.emit({ type: 'provisional', run })
  }
  return { finished, waiting }
}

/** Explores the other models that run a changed machine, until there is a violation. */
export async function checkRemainingModels(
  earlier: readonly ModelResult[],
  plan: CheckPlan,
  context: CheckContext,
): Promise<readonly ModelResult[]> {
  const finished: ModelResult[] = []
  for (const request of plan.remaining) {
    if (context.signal.aborted || [...earlier, ...finished].some(hasViolation)) break
    finished.push(await finishModel(await explore(request, plan, context), plan, context))
  }
  return finished
}

/** A variant that a smaller model has refuted needs no final pass. */
function isSuperfluous(
  { model, variant }: ModelRequest,
  finished: readonly ModelResult[],
  { isShared }: CheckPlan,
  { engine }: CheckContext,
): boolean {
  const isRefuted = finished.some((each) => each.request.model !== model && hasViolation(each))
  return isRefuted && variant !== undefined && !isShared && isFinalPass(model, engine.models)
}

async function explore(
  asked: ModelRequest,
  plan: CheckPlan,
  { engine, host, signal, emit }: CheckContext,
): Promise<OwnRun> {
  const { checkpoint, ...options } = plan.options
  const model =
    engine.models.find(({ name }) => name === asked.model) ?? (await engine.optionsOfFile(asked.model))
  const request =
    model === undefined ? asked : { ...asked, bounds: { ...defaultsOf(model), ...asked.bounds } }
  const own =
    checkpoint === undefined
      ? options
      : { ...options, checkpoint: host.checkpointOf(checkpoint, request.model) }
  const onProgress = (progress: Progress) => emit({ type: 'progress', name: request.model, progress })
  const run = (each: ModelRequest) => besideSpec(engine).runCheck(each, own, onProgress, signal)
  // Only a model from the user's own file gets a preliminary run without faults.
  const plain =
    model === undefined || engine.models.includes(model) ? undefined : withoutFaults(request, model)
  if (plain === undefined || options.walk || checkpoint !== undefined)
    return { request, model, result: await run(request), before: {} }
  const first = await run(plain)
  const before = { withoutFaults: { verdict: first.verdict, distinct: first.distinct } }
  return violationsIn(first).length > 0
    ? { request: plain, model: undefined, result: first, before }
    : { request, model, result: await run(request), before }
}

/** The same check without faults, so that a plain mistake gets a plain counterexample; undefined if there are none. */
function withoutFaults(request: ModelRequest, { bounds }: ModelOption): ModelRequest | undefined {
  const faults = Object.entries(bounds).filter(([name, { fault }]) => fault && request.bounds[name])
  if (faults.length === 0) return undefined
  const none = faults.map(([name, bound]) => [name, typeof bound.default === 'boolean' ? false : 0])
  return { ...request, bounds: { ...request.bounds, ...Object.fromEntries(none) } }
}
