/** Converts the outcome of `zoospec conform peer --real` to a test result, for reports, waivers and baselines. */
import { basename } from 'node:path'
import { headingOf } from '../../suite/scripted-cases.js'
import type { Result } from '../../suite/result.js'
import type { Outcome } from './run-scenario.js'

/** The rules that are checked after every scenario. */
const checked = [
  ...['BROADCAST-70', 'BROADCAST-74', 'BROADCAST-80', 'BROADCAST-82', 'BROADCAST-85'],
  ...['SERVICE-20', 'SERVICE-24', 'SERVICE-56'],
]

/** The case has the file's name and no rules, so a waiver has to name the violated one. */
export function scenarioResult(
  file: string,
  { steps, broken, exited, restarted }: Outcome,
  seconds: number,
): Result {
  const unmatched = steps.flatMap(({ match }, at) => (match.as === 'same' ? [] : [at + 1]))
  const transcript = steps.map(({ text, match }) =>
    match.as === 'same' ? text : `${text} (not so: ${match.why})`,
  )
  const undecided = [
    ...(exited.length > 0 ? ['BROADCAST-80'] : []),
    ...(exited.length + restarted.length > 0 ? ['BROADCAST-85'] : []),
  ]
  const common = {
    case: headingOf({ name: basename(file), rules: [], file }),
    transcript,
    decided: checked.filter((rule) => !undecided.includes(rule)),
    unchecked: [
      ...(unmatched.length === 0
        ? []
        : [`the steps that the servers didn't take as written: ${unmatched.join(', ')}`]),
      ...exited.map((name) => `why server ${name} exited by itself`),
      ...restarted.map((name) => `whether server ${name} would have served without a restart`),
    ],
    seconds,
  }
  if (broken === null) return { ...common, outcome: 'kept' }
  const deviation = { rule: broken.rule, code: broken.code!, why: broken.found, allowed: [], line: undefined }
  return { ...common, outcome: 'broken', deviation }
}
