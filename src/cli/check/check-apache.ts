/** The part of `zoospec check` that repeats a change of the broadcast on Apache's protocol, once the spec's verdict is known. */
import { formatApache } from './format-apache.js'
import {
  type ApacheResult,
  changesBroadcast,
  checkOnApache,
  findCausingRepair,
} from '../../check/io/on-apache.js'
import type { CheckedModel } from '../../check/io/check-models.js'
import type { Engine } from '../../check/io/engine.js'
import type { ModelRequest } from '../../check/model/counterexample.js'
import { describeRequest } from '../../check/report/bounds-in-words.js'
import { progressLine } from '../../check/report/progress-line.js'
import type { Output } from '../terminal/output.js'
import type { CheckPlan } from './check-plan.js'
import type { ShownRuns } from './shown-runs.js'

export interface CheckedOnApache {
  /** The sentence for the verdict. */
  readonly says: string
  /** The run whose violation replaces a pass. */
  readonly broken?: CheckedModel
}

/** Undefined if there is nothing to say. @param code the exit code of the check on the spec */
export async function checkApache(
  on: Engine,
  plan: CheckPlan,
  { checked, code }: { readonly checked: readonly CheckedModel[]; readonly code: number },
  shown: ShownRuns,
  output: Output,
  signal: AbortSignal,
): Promise<CheckedOnApache | undefined> {
  const { variant, options, beyond } = plan
  if (variant === undefined || !changesBroadcast(variant)) return undefined
  const line = progressLine(output.aside, () => performance.now())
  const onRun = (request: ModelRequest) => line.say('apache', describeRequest(request))
  const check = { on, options, beyond, onRun, signal }

  async function decide(): Promise<ApacheResult | undefined> {
    if (!plan.apache || plan.isShared) {
      const reason = plan.apache ? 'a run with --shard skips it' : '--no-apache skips it'
      return code === 0 ? { kind: 'not checked', reason } : undefined
    }
    if (code === 0) {
      const exercised = checked.filter(({ result }) => result.covered.exercised)
      return checkOnApache(
        variant!,
        exercised.map(({ request }) => request),
        check,
      )
    }
    const found = checked.find(({ result }) => result.verdict === 'violated')?.result.violations[0]
    // A known bug is meant to violate its rules.
    return found && variant!.forbidden.length === 0 ? findCausingRepair(found, check) : undefined
  }

  const apache = await decide()
  line.clear()
  if (apache === undefined) return undefined
  const says = formatApache(apache)
  if (apache.kind !== 'needs repairs') {
    shown.qualify(['protocol', says])
    return { says }
  }
  const { request, result } = apache
  const kept = await shown.show(request, result, {})
  shown.qualify(['protocol', says])
  return { says, broken: { request, result, kept } }
}
