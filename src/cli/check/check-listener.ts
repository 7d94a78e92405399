/** Prints what a running check reports: its progress on standard error, and each result on standard output once it is known. */
import { amount } from '../../base/text/format-numbers.js'
import { wrapWords } from '../../base/text/wrap-lines.js'
import type { CheckListener } from '../../check/io/check-models.js'
import { flagsBeyond } from '../../check/larger-bounds/raise-bounds.js'
import { describeRequest } from '../../check/report/bounds-in-words.js'
import { progressLine } from '../../check/report/progress-line.js'
import { proveWithProgress } from '../prove/prove-command.js'
import type { Output } from '../terminal/output.js'
import type { CheckPlan } from './check-plan.js'
import type { ShownRuns } from './shown-runs.js'

export function printingListener(
  plan: CheckPlan,
  shown: ShownRuns,
  output: Output,
  signal: AbortSignal,
): CheckListener & { clear(): void } {
  const { aside, look } = output
  const line = progressLine(aside, () => performance.now())
  /** Repeats the line of a long activity. */
  let ticker: NodeJS.Timeout | undefined
  function clear(): void {
    clearInterval(ticker)
    line.clear()
  }
  function remark(to: Pick<Output, 'write'>, text: string): void {
    clear()
    to.write(`${wrapWords(text, look.width - 2).join('\n  ')}\n`)
  }
  return {
    clear,
    progress(model, progress) {
      clearInterval(ticker)
      line.show(model, progress)
    },
    say(model, doing) {
      clearInterval(ticker)
      line.say(model, doing)
      if (aside.isTTY !== true) ticker = setInterval(() => line.say(model, doing), 1000)
    },
    passed({ request, result }) {
      const found = result.verdict === 'holds' ? 'no violation' : 'no difference from the spec'
      const text = `so far: ${found} in all ${amount(result.distinct)} states of ${describeRequest(request)}; larger bounds follow`
      remark(plan.json ? aside : output, text)
    },
    leavesProof: ({ says }) =>
      remark(
        aside,
        `warning: the change may be unsafe, because it leaves the proof ${says}. The search continues from there`,
      ),
    prove: (protocol) => proveWithProgress(protocol, undefined, output, signal),
    async conclude(request, result, additions, searched) {
      clear()
      const kept = await shown.show(request, result, additions, searched)
      const { ahead } = additions
      if (plan.minutes === undefined || plan.json || ahead === undefined) return kept
      const largest = [...ahead.small, ...ahead.explored].map((bounds) => flagsBeyond(bounds, request.bounds))
      remark(
        output,
        `${request.model}: largest bounds explored completely: ${largest.join('; ') || 'its own'}`,
      )
      return kept
    },
  }
}
