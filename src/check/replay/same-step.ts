/** Compares a replayed step with the recorded one. Scenario files record lines, JSON files values, so lines are compared. */
import { formatPart } from '../model/changes.js'
import type { PathStep } from '../model/counterexample.js'
import type { ShownState } from '../model/shown.js'
import { oneLine, stepLines } from '../model/step-lines.js'

/** Converts replayed text to the wording of the earlier version that recorded the file. `String` leaves it unchanged. */
type TextConverter = (text: string) => string

export function isSameStep(
  replayed: PathStep,
  recorded: PathStep,
  processes: readonly string[],
  reword: TextConverter = String,
): boolean {
  const textOf = (step: PathStep) => [oneLine(step.text), ...stepLines(step, processes)].join('\n')
  return reword(textOf(replayed)) === textOf(recorded)
}

export function isSameState(
  replayed: ShownState,
  recorded: ShownState,
  reword: TextConverter = String,
): boolean {
  const textOf = (of: ShownState) =>
    Object.entries(of)
      .map(([name, part]) => oneLine(`${name}: ${formatPart(part)}`))
      .sort()
      .join('\n')
  return reword(textOf(replayed)) === textOf(recorded)
}
