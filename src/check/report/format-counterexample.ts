/** Formats a counterexample for the terminal: numbered steps with their changes, then the violation. */
import { refinementRule } from '../proof/within-proof.js'
import { formatPart } from '../model/changes.js'
import type { Counterexample, ModelRequest, Opening, PathStep, Violation } from '../model/counterexample.js'
import { type ToldMessage, isComparison } from '../model/model.js'
import { isValue, type ShownChange, type ShownPart, type ShownState } from '../model/shown.js'
import { byPart, sentBy } from '../model/step-lines.js'
import { changeWords, formatValue, nothing } from '../../base/text/changed-part.js'
import { colored, type ColoredWord, wrapPhrases, type Look } from '../../base/text/colors.js'
import { padTo, widthOf, wrapWords } from '../../base/text/wrap-lines.js'
import { abridge } from './abridge.js'

/** The whole counterexample. */
export function formatCounterexample(counterexample: Counterexample, look: Look): string {
  const { request, start, end, opening } = counterexample
  const { paint } = look
  const lines = [
    `${paint.strong(formatHead(counterexample))}  ${paint.faint(formatRequest(request))}`,
    '',
    paint.strong('start'),
    ...formatState(start, look),
    '',
    ...formatSteps(counterexample, opening, look),
    '',
    ...(end === undefined ? [] : [paint.strong('end'), ...formatState(end, look), '']),
    ...formatConclusion(counterexample, look),
  ]
  return `${lines.join('\n')}\n`
}

/** What is wrong after the last step. */
export const formatConclusion = (counterexample: Counterexample, look: Look): string[] =>
  isDifference(counterexample)
    ? formatDifference(counterexample, look)
    : formatViolation(counterexample.violation, counterexample.steps.length, look)

/** Whether a variant's machine only does something else than the spec's model. */
const isDifference = ({ request, violation }: Counterexample): boolean =>
  request.variant !== undefined && isComparison(violation)

function formatDifference({ steps, violation }: Counterexample, { width, paint }: Look): string[] {
  return [
    paint.old(`differs from the spec after step ${steps.length}, and violates no rule:`),
    ...wrapWords(abridge(violation.found), width - 2).map((line) => `  ${line}`),
  ]
}

/** `BROADCAST-77 is violated after 3 steps`. */
export function formatHead(counterexample: Counterexample): string {
  const { kind, rule } = counterexample.violation
  const { length } = counterexample.steps
  const steps = length === 1 ? '1 step' : `${length} steps`
  if (isDifference(counterexample)) return `the variant differs from the spec after ${steps}`
  if (rule === refinementRule) return `the machines leave the proof after ${steps}`
  return {
    invariant: `${rule} is violated after ${steps}`,
    deadlock: `deadlock after ${steps}`,
    goal: `${rule} is unreachable after ${steps}`,
    error: `failed after ${steps}`,
  }[kind]
}

/** The steps of a path. The opening is one line. */
export function formatSteps(
  { steps, processes, loop }: Pick<Counterexample, 'steps' | 'processes' | 'loop'>,
  opening: Opening | undefined,
  look: Look,
  after: (number: number) => readonly string[] = () => [],
): string[] {
  return steps.flatMap((step, at) => {
    const number = at + 1
    const before = number === loop ? [look.paint.bad('repeats for ever:')] : []
    if (opening === undefined || number > opening.steps)
      return [...before, ...formatStep(step, number, processes, look), ...after(number)]
    return number === opening.steps ? [...formatOpening(opening, look), ...after(number)] : after(number)
  })
}

function formatOpening({ steps, text, changes }: Opening, look: Look): string[] {
  const { paint } = look
  return [
    `${paint.faint(`1-${steps}`.padEnd(4))} ${paint.strong(text)} (${steps} steps; --all shows them)`,
    ...formatChanges(changes, [], [], look),
  ]
}

/** One step: its number, text and rules, then its changes and messages. */
export function formatStep(
  step: PathStep,
  number: number,
  processes: readonly string[],
  { width, paint }: Look,
): string[] {
  const indent = '     '
  const lead = `${String(number).padStart(3)}  `
  const rules = step.rules.join(' ')
  const words = wrapWords(abridge(step.text), width - indent.length)
  const lines = words.map((line, at) => (at === 0 ? paint.faint(lead) : indent) + paint.strong(line))
  if (rules !== '') {
    const last = lines.length - 1
    const freeWidth = width - widthOf(lines[last] ?? '') - rules.length
    if (freeWidth >= 2) lines[last] += ' '.repeat(Math.min(2, freeWidth)) + paint.rule(rules)
    else lines.push(...wrapWords(rules, width - indent.length).map((line) => indent + paint.rule(line)))
  }
  return [...lines, ...formatChanges(step.changes, step.messages, processes, { width, paint })]
}

/** The changes, one line for each part: `server 1  log none -> 0x100000001=1`; then the messages. */
function formatChanges(
  changes: readonly ShownChange[],
  messages: readonly ToldMessage[],
  processes: readonly string[],
  { width, paint }: Look,
): string[] {
  const parts = byPart(changes)
  const sent = sentBy(messages, processes)
  const column = columnOf([...parts, ...sent].map(({ what }) => what))
  const margin = ' '.repeat(7)
  const put = (what: string, phrases: readonly (readonly ColoredWord[])[]) =>
    wrapPhrases(phrases, Math.max(8, width - margin.length - column - 2), paint).map(
      (line, at) => `${margin}${padTo(at === 0 ? what : '', column)}  ${line}`,
    )
  return [
    ...parts.flatMap((part) => put(part.what, part.changes.map(wordsOf))),
    ...sent.flatMap(({ what, texts }) => put(what, separated(texts, ','))),
  ]
}

/** `log none -> 0x100000001=1`; a `;` parts it from the next one. */
function wordsOf(
  change: ShownChange,
  at: number,
  { length }: readonly ShownChange[],
): readonly ColoredWord[] {
  const { was, by, is } = changeWords(change)
  const words = [
    ...colored(change.field ?? '', null),
    ...colored(was === nothing ? 'none' : abridge(was), 'old'),
    ...colored(by, null),
    ...colored(is === nothing ? 'none' : abridge(is), 'good'),
  ]
  const [last, dye] = words.at(-1)!
  return at === length - 1 ? words : words.with(-1, [`${last};`, dye])
}

/** Texts, each but the last with a mark behind it. */
const separated = (texts: readonly string[], mark: string): readonly (readonly ColoredWord[])[] =>
  texts.map((text, at) => colored(abridge(text) + (at === texts.length - 1 ? '' : mark), null))

/** As wide as the longest name, within reason. */
const columnOf = (names: readonly string[]): number =>
  Math.min(24, Math.max(0, ...names.map((name) => name.length)))

/** What is violated, after which step, and the values that violate it. */
export function formatViolation(violation: Violation, step: number, { width, paint }: Look): string[] {
  const { kind, rule, name } = violation
  const what = { invariant: 'violated', deadlock: 'deadlock', goal: 'unreachable', error: 'failed' }[kind]
  const when = step === 0 ? 'at the start' : `after step ${step}`
  const isDeparture = rule === refinementRule
  const head = `${isDeparture ? 'outside the proof' : what} ${when}:`
  const [first = '', ...rest] = wrapWords(
    /^[A-Z]/.test(rule) ? `${rule} ${name}` : name,
    width - head.length - 1,
  )
  return [
    `${paint.bad(head)} ${first.replace(rule, paint.rule)}`,
    ...rest.map((line) => ' '.repeat(head.length + 1) + line),
    ...wrapWords(abridge(violation.found), width - 2).map((line) => `  ${line}`),
  ]
}

/** The request on one line: `ensemble, servers 3, crashes 1, variant ./late.ts`. */
export function formatRequest({ model, bounds, variant }: ModelRequest): string {
  return [model, ...formatBounds(bounds), ...(variant === undefined ? [] : [`variant ${variant}`])].join(', ')
}

export const formatBounds = (bounds: ModelRequest['bounds']): readonly string[] =>
  Object.entries(bounds).map(([name, bound]) =>
    bound === true ? name : bound === false ? `no ${name}` : `${name} ${bound}`,
  )

/** A state, a part a line, as wide as there is room. Empty parts and fields are left out. */
export function formatState(state: ShownState, { width, paint }: Look): string[] {
  const parts = Object.entries(state)
    .map(([name, part]) => [name, formatPart(withoutEmptyFields(part))] as const)
    .filter(([, text]) => text !== nothing && text !== '')
  const column = columnOf(parts.map(([name]) => name))
  return parts.flatMap(([name, text]) => {
    const phrases = separated(text.split('; '), ';')
    return wrapPhrases(phrases, Math.max(8, width - column - 4), paint).map(
      (line, at) => `  ${padTo(at === 0 ? name : '', column)}  ${line}`,
    )
  })
}

const withoutEmptyFields = (part: ShownPart): ShownPart =>
  isValue(part)
    ? part
    : Object.fromEntries(Object.entries(part).filter(([, value]) => formatValue(value) !== nothing))
