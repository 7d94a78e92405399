/** Parses the JSON report of a conformance run for `--baseline`, in the format of this release or an earlier one. */
import * as v from 'valibot'
import { anyObject, checkShape, someFields } from '../../../base/text/check-shape.js'
import { type Choice, interrupted, type Result, type Suite, suites } from '../result.js'
import type { BehavioursBySuite } from './behaviours.js'
import { inferEdition } from './editions.js'
import type { Failure } from './way-of-failing.js'

/** A case in an earlier report. */
export interface EarlierResult {
  readonly suite: Suite
  readonly name: string
  readonly outcome: Result['outcome']
  readonly failure: Failure | undefined
  /** The case's failures after the first. Undefined in reports of releases that ended each case at its first failure. */
  readonly further?: readonly Failure[] | undefined
  /** Why it was skipped. */
  readonly why?: string | undefined
  /** The features without which it ran. */
  readonly omitted?: readonly string[]
  /** Reports of earlier releases have only the choices of the whole run. */
  readonly choices: readonly Choice[]
  /** Its report has neither behaviours nor codes, so it is older than the skips of `later-skips.ts`. */
  readonly isFirstFormat?: boolean
}

export interface EarlierRun {
  readonly results: readonly EarlierResult[]
  /** The edition of the suites that wrote the report (`editions.ts`). */
  readonly edition: number
  readonly choices: readonly Choice[]
  readonly behaviours?: BehavioursBySuite
  /** The id of the variant that it was validated by. */
  readonly variant?: string | undefined
  /** It ran with the `--class essential` of a release in which that flag left out cases for clients. */
  readonly isSelectedByClass?: boolean
  /** The server has survived all probes. Reports before edition 9 don't say. */
  readonly hasProbed?: boolean
  readonly outages?: readonly EarlierOutage[]
  /** The failures that came and went, in this run or in its own baseline. */
  readonly intermittent?: readonly IntermittentFailure[]
}

interface EarlierOutage {
  readonly isPermanent: boolean
  /** The names of the cases that were running. */
  readonly cases: readonly string[]
}

export interface IntermittentFailure extends Failure {
  readonly suite: Suite | undefined
}

export const failuresOf = ({ failure, further = [] }: EarlierResult): readonly Failure[] =>
  failure ? [failure, ...further] : []

/** The message continues a sentence that begins with the file's name. */
export class UnusableBaseline extends Error {
  override readonly name = 'UnusableBaseline'
}

type Fields = Readonly<Record<string, unknown>>

const expected = 'expected what a run of zoospec conform prints with --json'

const text = v.optional(v.string())
const toggle = v.optional(v.boolean(), false)
const listOf = <Item extends v.GenericSchema>(item: Item) => v.optional(v.array(item), [])
const suite = v.optional(v.picklist(suites))
const choices = listOf(someFields({ rule: v.string(), text: v.string() }))

const failureFields = {
  rule: v.string(),
  why: v.string(),
  code: text,
  allowed: listOf(v.string()),
  cause: text,
  step: text,
  line: v.optional(v.number()),
  isDetail: v.optional(v.boolean()),
  laterLines: listOf(v.number()),
  isIntermittent: toggle,
}

const resultShape = someFields({
  suite,
  name: v.string(),
  outcome: v.picklist(['kept', 'broken', 'skipped']),
  further: v.optional(v.array(someFields(failureFields))),
  why: text,
  omitted: listOf(v.string()),
  choices,
})

const reportShape = someFields({
  results: v.array(v.unknown()),
  variant: v.optional(someFields({ id: v.string() })),
  isPartial: toggle,
  target: v.optional(anyObject(), {}),
  choices,
  behaviours: v.optional(
    v.record(v.string(), v.record(v.string(), v.union([v.boolean(), v.number()], 'a number, true or false'))),
  ),
  classes: listOf(anyObject()),
  outages: listOf(someFields({ isPermanent: toggle, cases: listOf(v.string()) })),
  intermittent: listOf(someFields({ ...failureFields, suite, why: text, cause: v.string() })),
})

/** @param within the part of the report that the value is */
const read = <Schema extends v.GenericSchema>(schema: Schema, value: unknown, within = '') =>
  checkShape(
    schema,
    value,
    'it',
    (message) => new UnusableBaseline(`is damaged: ${within}${message}; ${expected}`),
  )

/** Throws {@link UnusableBaseline}, also for a run that was interrupted or ran nothing. */
export function parseEarlierRun(json: string): EarlierRun {
  if (json.trim() === '')
    throw new UnusableBaseline(`is empty; ${expected}. Don't redirect a run's output to its own baseline`)
  const values = parseValues(json)
  const [report = {}] = values
  // Only the output of `conform peer --real` has the key `matched`.
  const run = 'matched' in report ? parseScenarios(values) : parseReport(report)
  if (run.results.every(({ outcome }) => outcome === 'skipped'))
    throw new UnusableBaseline('has no case that ran; expected the report of a complete run')
  return run
}

/** One object, or one a line, as `--real` prints them. */
function parseValues(json: string): readonly Fields[] {
  const lines = json.trim().split('\n')
  const texts = lines.every((line) => /^\{.*\}\s*$/.test(line)) ? lines : [json]
  try {
    return texts.map((each) => fieldsOf(JSON.parse(each)))
  } catch (error) {
    throw new UnusableBaseline(`is no JSON (${(error as Error).message.split('\n')[0]!}); ${expected}`)
  }
}

function parseReport(fields: Fields): EarlierRun {
  if (!('results' in fields && 'verdict' in fields))
    throw new UnusableBaseline(`has no verdict and results; ${expected}`)
  const { target, behaviours, ...report } = read(reportShape, fields)
  const results = report.results.map((entry, at) => parseResult(entry, at, suiteOf(target)))
  if (report.isPartial || results.some(({ why }) => why === interrupted)) throw unfinished()
  const isFirstFormat =
    behaviours === undefined && results.every(({ failure }) => failure?.code === undefined)
  const exact = report.classes.find((each) => each['class'] === 'Exact')
  return {
    results: results.map((each) => ({ ...each, isFirstFormat })),
    edition: inferEdition(fields, isFirstFormat),
    // Up to edition 6, such a run had no case of the class Exact.
    isSelectedByClass: inferEdition(fields, false) <= 6 && exact?.['cases'] === 0,
    choices: report.choices,
    hasProbed: target['hasProbed'] === true,
    outages: report.outages,
    intermittent: report.intermittent.map((each) => ({
      ...each,
      suite: each.suite,
      why: each.why ?? each.cause,
    })),
    variant: report.variant?.id,
    behaviours: Object.fromEntries(suites.map((each) => [each, behaviours?.[each] ?? {}])),
  }
}

/** Infers the suite from the fields of the report's target, because earlier releases don't name it. */
function suiteOf({ addresses, tickTime, port }: Fields): Suite {
  if (port !== undefined) return Array.isArray(addresses) && addresses.length > 1 ? 'ensemble' : 'server'
  return tickTime === undefined ? 'client' : 'peer'
}

function parseScenarios(lines: readonly Fields[]): EarlierRun {
  if (lines.some(({ name }) => name === undefined))
    throw new UnusableBaseline(
      "doesn't name its scenarios, because an earlier release wrote it; run --real again",
    )
  if (lines.at(-1)!['scenariosLeft'] !== 0) throw unfinished()
  const results = lines.map(({ name, broken }, at) => {
    const { rule, code, found: why } = fieldsOf(broken)
    return parseResult({ name, outcome: broken === null ? 'kept' : 'broken', rule, code, why }, at, 'real')
  })
  return { results, edition: inferEdition(lines[0]!, true), choices: [] }
}

function parseResult(entry: unknown, at: number, usualSuite: Suite): EarlierResult {
  const within = `result ${at + 1}: `
  const result = read(resultShape, entry, within)
  const failure = result.outcome === 'broken' ? read(someFields(failureFields), entry, within) : undefined
  return { ...result, suite: result.suite ?? usualSuite, failure }
}

const unfinished = () =>
  new UnusableBaseline('is of an interrupted run; expected the report of a complete one')

const fieldsOf = (value: unknown): Fields => (typeof value === 'object' && value !== null ? { ...value } : {})
