/** Formats a replay for the terminal: its steps, where they differ from the recorded ones, and what they violate. */
import { type Counterexample, nothingBroken, type Opening, type Violation } from '../model/counterexample.js'
import type { Replay } from '../replay/replay-counterexample.js'
import type { Look } from '../../base/text/colors.js'
import { wrapWords } from '../../base/text/wrap-lines.js'
import { formatRequest, formatState, formatSteps, formatViolation } from './format-counterexample.js'

/** @param opening the first steps, which are shown as one */
export function formatReplay(
  counterexample: Counterexample,
  replayed: Replay,
  look: Look,
  opening?: Opening,
): string {
  const { processes, loop } = counterexample
  const { steps, diverged, differs, end } = replayed
  const { paint, width } = look
  const recorded = counterexample.violation
  const lines = [
    `${paint.strong(`replay of ${recorded.rule}`)}  ${paint.faint(formatRequest(counterexample.request))}`,
    ...(differs === 0 ? [paint.old('the first state differs from the recorded one')] : []),
    '',
    ...formatSteps({ steps, processes, ...(loop === undefined ? {} : { loop }) }, opening, look, (number) =>
      differs === number ? [`     ${paint.old('from here on, steps differ from the recorded ones')}`] : [],
    ),
    '',
    paint.strong('end'),
    ...formatState(end, look),
  ]
  if (diverged !== null) {
    lines.push('')
    const wanted = counterexample.steps[diverged.at - 1]?.text ?? ''
    lines.push(
      `${paint.bad(`step ${diverged.at} is no longer allowed:`)} ${wanted}`,
      `  ${diverged.refusal.refused}; ${diverged.refusal.allowed.length === 0 ? 'nothing is allowed' : 'allowed steps:'}`,
      ...diverged.refusal.allowed.flatMap(({ text }) =>
        wrapWords(text, width - 4).map((line) => `    ${line}`),
      ),
    )
  }
  lines.push('', ...formatOutcome(recorded, replayed, look))
  return `${lines.join('\n')}\n`
}

/** The verdict of a replay. */
export function formatOutcome(
  recorded: Violation,
  { violation, steps, undecided }: Replay,
  look: Look,
): string[] {
  const { paint } = look
  if (undecided !== undefined)
    return [
      `${paint.old('undecided:')} ${undecided}`,
      '  run zoospec check to see whether the bug is still there',
    ]
  if (violation === null && recorded.rule === nothingBroken.rule)
    return [paint.good('this path violates nothing')]
  if (violation === null)
    return [
      `${paint.good('gone:')} this path no longer violates ${recorded.rule}`,
      '  (only zoospec check tests every path)',
    ]
  const isSame = violation.rule === recorded.rule && violation.kind === recorded.kind
  return [
    paint.bad(isSame ? 'still there' : `another violation than the recorded one (${recorded.rule})`),
    ...formatViolation(violation, steps.length, look),
  ]
}
