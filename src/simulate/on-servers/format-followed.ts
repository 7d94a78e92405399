/** Formats the replay of a counterexample on servers, for the terminal and as JSON: which steps matched, and any violation. */
import type { Look } from '../../base/text/colors.js'
import { wrapWords } from '../../base/text/wrap-lines.js'
import type { Counterexample } from '../../check/model/counterexample.js'
import { formatRequest, formatStep } from '../../check/report/format-counterexample.js'
import type { PathOutcome, FollowedStep } from './follow-path.js'

/** Texts that depend on the kind of servers. */
interface Wording {
  /** Below the title. */
  readonly notes: readonly string[]
  /** The fault that hits all servers at the end. */
  readonly end: string
}

const simulated: Wording = {
  notes: ["These are zoospec's own servers, so the result says nothing about a variant's change."],
  end: 'a loss of power',
}

export function formatFollowed(
  counterexample: Counterexample,
  outcome: PathOutcome,
  look: Look,
  { notes, end }: Wording = simulated,
): string {
  const { request, violation } = counterexample
  const { paint } = look
  const lines = [
    `${paint.strong(`replay of ${violation.rule} on servers`)}  ${paint.faint(formatRequest({ ...request, bounds: {} }))}`,
    ...notes.flatMap((note) => wrapWords(note, look.width - 2).map((line) => `  ${paint.faint(line)}`)),
    '',
    ...outcome.steps.flatMap((step, at) => [
      // What the spec sends is not always what the servers send.
      ...formatStep({ ...step, messages: [] }, at + 1, [], look),
      ...formatMatch(step, look),
    ]),
    '',
    formatCount(counterexample, outcome),
    ...formatOutcome(outcome, end, look),
  ]
  return `${lines.join('\n')}\n`
}

/** One line of JSON. @param beside more fields */
export function followedJson(
  { request, violation, steps }: Counterexample,
  outcome: PathOutcome,
  beside: Readonly<Record<string, unknown>> = {},
): string {
  const { matched, acknowledged, broken } = outcome
  const told = outcome.steps.map(({ text, match, changes }) => ({ text, ...match, changes }))
  const { model, variant } = request
  return `${JSON.stringify({ model, variant, rule: violation.rule, matched, of: steps.length, acknowledged, broken, ...beside, steps: told })}\n`
}

/** How the servers' step differs from the scenario's. */
function formatMatch({ match: { as, why } }: FollowedStep, { width, paint }: Look): string[] {
  if (why === '') return []
  const text = as === 'none' ? `nothing to do: ${why}` : as === 'other' ? `different: ${why}` : why
  return wrapWords(text, width - 7).map(
    (line) => `       ${as === 'same' ? paint.faint(line) : paint.old(line)}`,
  )
}

function formatCount({ steps: recorded }: Counterexample, { steps, matched, broken }: PathOutcome): string {
  const others = steps.filter(({ match }) => match.as === 'other').length
  const left = recorded.length - matched - others
  const parts = [
    `the servers took ${matched} of ${recorded.length} steps as in the scenario`,
    ...(others === 0 ? [] : [`${others} differently`]),
    ...(left === 0 ? [] : [`${left} not at all`]),
  ]
  // With another variant than the scenario's, its steps may come to an end.
  const isCut = broken === null && steps.length < recorded.length
  return parts.join(', ') + (isCut ? `; the spec allows only the first ${steps.length}` : '')
}

function formatOutcome(
  { broken, acknowledged, steps }: PathOutcome,
  end: string,
  { width, paint }: Look,
): string[] {
  if (broken === null) {
    const writes = acknowledged === 1 ? '1 write' : `${acknowledged} writes`
    return [
      `${paint.good('all rules hold:')} a leader is elected, all servers are equal, and have every acknowledged write (${writes}),`,
      `  once everything was delivered, and again after ${end}`,
    ]
  }
  const { rule, found, step } = broken
  const when =
    step === null ? `after all ${steps.length} steps, once everything was delivered` : `after step ${step}`
  return [
    `${paint.bad(`violated ${when}:`)} ${paint.rule(rule)}`,
    ...wrapWords(found, width - 2).map((line) => `  ${line}`),
  ]
}
