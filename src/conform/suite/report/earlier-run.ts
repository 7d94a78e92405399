/** Parses the JSON report of a conformance run for `--baseline`, in the format of this release or an earlier one. */
import { type Choice, interrupted, type Result, type Suite, suites } from '../result.js'
import type { Behaviours, BehavioursBySuite } from './behaviours.js'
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

export interface EarlierOutage {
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

/** Throws {@link UnusableBaseline}, also for a run that was interrupted or ran nothing. */
export function parseEarlierRun(text: string): EarlierRun {
  if (text.trim() === '')
    throw new UnusableBaseline(`is empty; ${expected}. Don't redirect a run's output to its own baseline`)
  const values = parseValues(text)
  const [report = {}] = values
  // Only the output of `conform peer --real` has the key `matched`.
  const run = 'matched' in report ? parseScenarios(values) : parseReport(report)
  if (run.results.every(({ outcome }) => outcome === 'skipped'))
    throw new UnusableBaseline('has no case that ran; expected the report of a complete run')
  return run
}

/** One object, or one a line, as `--real` prints them. */
function parseValues(text: string): readonly Fields[] {
  const lines = text.trim().split('\n')
  const texts = lines.every((line) => /^\{.*\}\s*$/.test(line)) ? lines : [text]
  try {
    return texts.map((each) => fieldsOf(JSON.parse(each)))
  } catch (error) {
    throw new UnusableBaseline(`is no JSON (${(error as Error).message.split('\n')[0]!}); ${expected}`)
  }
}

function parseReport(report: Fields): EarlierRun {
  const { verdict, variant, isPartial, target, results, choices, behaviours } = report
  if (!Array.isArray(results) || typeof verdict !== 'string')
    throw new UnusableBaseline(`has no verdict and results; ${expected}`)
  const entries = results.map(fieldsOf)
  if (isPartial === true || entries.some(({ why }) => why === interrupted)) throw unfinished()
  const usual = suiteOf(fieldsOf(target))
  const isFirstFormat = behaviours === undefined && entries.every(({ code }) => code === undefined)
  return {
    results: entries.map((entry, at) => ({ ...parseResult({ suite: usual, ...entry }, at), isFirstFormat })),
    edition: inferEdition(report, isFirstFormat),
    isSelectedByClass: isSelectedByClass(report),
    choices: parseChoices(choices),
    hasProbed: fieldsOf(target)['hasProbed'] === true,
    outages: listOf(report['outages'])
      .map(fieldsOf)
      .map((each) => ({
        isPermanent: each['isPermanent'] === true,
        cases: listOf(each['cases']).map(String),
      })),
    intermittent: listOf(report['intermittent']).map(fieldsOf).flatMap(parseIntermittent),
    variant: textOf(fieldsOf(variant)['id']),
    behaviours: Object.fromEntries(
      suites.map((suite) => [suite, parseBehaviours(fieldsOf(behaviours)[suite])]),
    ),
  }
}

/** Up to edition 6, such a run had no case of the class Exact. */
function isSelectedByClass(report: Fields): boolean {
  const exact = listOf(report['classes'])
    .map(fieldsOf)
    .find((each) => each['class'] === 'Exact')
  return inferEdition(report, false) <= 6 && exact?.['cases'] === 0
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
    return parseResult(
      { suite: 'real', name, outcome: broken === null ? 'kept' : 'broken', rule, code, why },
      at,
    )
  })
  return { results, edition: inferEdition(lines[0]!, true), choices: [] }
}

function parseResult(entry: Fields, at: number): EarlierResult {
  const { name } = entry
  const suite = suites.find((each) => each === entry['suite'])
  const outcome = (['kept', 'broken', 'skipped'] as const).find((each) => each === entry['outcome'])
  const failure = outcome === 'broken' ? parseFailure(entry) : undefined
  if (typeof name !== 'string' || !suite || !outcome || (outcome === 'broken' && !failure))
    throw new UnusableBaseline(
      `is damaged: result ${at + 1} lacks its name, suite, outcome or rule; ${expected}`,
    )
  const further =
    'further' in entry
      ? listOf(entry['further']).flatMap((each) => parseFailure(fieldsOf(each)) ?? [])
      : undefined
  const omitted = listOf(entry['omitted']).map(String)
  const why = textOf(entry['why'])
  return { suite, name, outcome, failure, further, why, omitted, choices: parseChoices(entry['choices']) }
}

function parseIntermittent(entry: Fields): readonly IntermittentFailure[] {
  const failure = parseFailure({ why: entry['cause'], ...entry })
  return failure ? [{ ...failure, suite: suites.find((each) => each === entry['suite']) }] : []
}

function parseFailure(entry: Fields): Failure | undefined {
  const { rule, code, why, allowed, cause, step, line, isDetail } = entry
  if (typeof rule !== 'string' || typeof why !== 'string') return undefined
  return {
    rule,
    code: textOf(code),
    why,
    allowed: listOf(allowed).map(String),
    cause: textOf(cause),
    step: textOf(step),
    line: typeof line === 'number' ? line : undefined,
    isDetail: typeof isDetail === 'boolean' ? isDetail : undefined,
    laterLines: listOf(entry['laterLines']).map(Number),
    isIntermittent: entry['isIntermittent'] === true,
  }
}

const parseChoices = (value: unknown): readonly Choice[] =>
  listOf(value)
    .map(fieldsOf)
    .map(({ rule, text }) => ({ rule: String(rule), text: String(text) }))

const parseBehaviours = (value: unknown): Behaviours =>
  Object.fromEntries(
    Object.entries(fieldsOf(value)).filter(([, each]) => ['boolean', 'number'].includes(typeof each)),
  )

const unfinished = () =>
  new UnusableBaseline('is of an interrupted run; expected the report of a complete one')

const fieldsOf = (value: unknown): Fields => (typeof value === 'object' && value !== null ? { ...value } : {})
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])
const textOf = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined)
