/** Converts the outcome of `zoospec conform peer --real` to a test result, for reports, waivers and baselines. */
import { basename } from 'node:path'
import { headingOf } from '../../suite/scripted-cases.js'
import type { Result } from '../../suite/result.js'
import type { ScenarioOutcome } from './run-scenario.js'

/**
 * The rules that are checked after every scenario, in this order: one leader per epoch, agreement, servers can start, no
 * undefined packet, progress; one order of writes, no client sees an older state, silent sessions expire.
 */
const checked = [
  ...['BROADCAST-70', 'BROADCAST-74', 'BROADCAST-80', 'BROADCAST-82', 'BROADCAST-85'],
  ...['SERVICE-20', 'SERVICE-24', 'SERVICE-56'],
]

/**
 * The result is named after the scenario's file. Its heading lists no rules, so a waiver has to name the violated rule. `broken`
 * is the violation, if any. `exited` are servers that ended by themselves, and `restarted` those that the suite had to restart.
 */
export function scenarioResult(
  file: string,
  { steps, broken, exited, restarted }: ScenarioOutcome,
  seconds: number,
): Result {
  // The numbers of the steps at which the real servers did something else than the scenario says. That is no violation.
  const unmatched = steps.flatMap(({ match }, at) => (match.as === 'same' ? [] : [at + 1]))
  const transcript = steps.map(({ text, match }) =>
    match.as === 'same' ? text : `${text} (not so: ${match.why})`,
  )
  // An exit leaves open whether the server can start. An exit or a restart leaves open whether progress was possible without
  // help.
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
  if (broken === null) return { ...common, outcome: 'passed' }
  const deviation = { rule: broken.rule, code: broken.code!, why: broken.found, allowed: [], line: undefined }
  return { ...common, outcome: 'failed', deviation }
}
