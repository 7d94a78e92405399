/**
 * Loads a baseline of any version as today's entries. This is the only code that knows the editions of the suite and the JSON reports
 * that earlier versions used as baselines.
 */
import * as v from 'valibot'
import { anyObject, checkShape, someFields } from '../../../base/text/check-shape.js'
import { isCrash } from '../oracle/deviation.js'
import { idOf, type Suite, suites } from '../result.js'
import { findProbedFeature } from '../target/failed-probe.js'
import {
  type BaselineFile,
  emptyFile,
  type Entry,
  parseBaselineFile,
  UnusableBaseline,
} from './baseline-file.js'
import { findCurrentName, findCurrentTitles } from './earlier-titles.js'
import { findUnknownName } from './known-names.js'
import { namesOfProblem } from './observe.js'

/**
 * The ids of the cases that each edition has added, from edition 11 on. An ensemble runs those of `server`. Begin a new edition when you add cases, so that they fail no
 * run with an older baseline.
 */
const addedCases: readonly Partial<Record<Suite, readonly string[]>>[] = [
  {
    server: ['an outdated', 'a future'].map(
      (kind) => `a multi that checks ${kind} version has no effect, however it is refused`,
    ),
    client: [
      ...['the handshake', 'auth'].map((step) => `a client starts although connections end during ${step}`),
      ...['the handshake', 'auth', 'setWatches', 'sasl'].map(
        (step) => `a client reconnects although connections end during ${step}`,
      ),
    ],
  },
  { server: ['a znode that replaces an empty container is not reaped in its place'] },
]
/** It is also the first that was written as text. */
const firstListedEdition = 11
const firstEditionWithProblems = 12

/** Until then, these lines accepted a late notification in any case. */
const latenessLines = ['a write', 'setWatches'].map((event) => `notifications arrive in time after ${event}`)
const lateness = { kind: 'problem', name: 'notification-late', value: 'fail' } as const

/** The ids of a suite's cases. */
export interface SuiteCases {
  /** A report from before {@link addedCases} says nothing about those that it lacks. */
  readonly listSelected: (suite: Suite) => readonly string[]
  /** Whether the suite has a case, whichever the run selects. */
  readonly exists: (suite: Suite, id: string) => boolean
}

export const currentEdition = firstListedEdition + addedCases.length - 1

export const isJson = (text: string): boolean => text.trimStart().startsWith('{')

/** Throws {@link UnusableBaseline}. */
export function loadBaseline(text: string, cases: SuiteCases): BaselineFile {
  const file = isJson(text)
    ? { ...emptyFile, entries: convertReport(text) }
    : parseBaselineFile(text, (each) => findError(each, cases))
  const entries = file.entries.flatMap(translate)
  const editions = entries.filter(({ kind }) => kind === 'edition')
  const listed = new Set(entries.map(({ suite, name }) => `${suite} ${name}`))
  const added = editions.flatMap(({ suite, value }) =>
    (Number(value) < firstListedEdition - 1
      ? cases.listSelected(suite)
      : listAddedSince(Number(value), suite)
    )
      .filter((name) => !listed.has(`${suite} ${name}`))
      .map((name): Entry => ({ suite, kind: 'case', name, value: 'untested' })),
  )
  const withoutProblems = editions
    .filter(({ value }) => Number(value) < firstEditionWithProblems)
    .map(({ suite }) => suite)
  return { ...file, withoutProblems, entries: [...entries.filter(({ value }) => value !== 'pass'), ...added] }
}

function translate(entry: Entry): readonly Entry[] {
  if (entry.kind !== 'case') return [entry]
  if (latenessLines.includes(entry.name)) return [{ ...entry, ...lateness }]
  return findCurrentTitles(entry.name).map((name, at) => ({ ...entry, name, ...(at > 0 && { above: [] }) }))
}

function findError(entry: Entry, cases: SuiteCases): string | undefined {
  if (entry.kind === 'edition' && Number(entry.value) < firstListedEdition)
    return `no release has written the revision ${entry.value}; expected ${firstListedEdition} to ${currentEdition}. The key edition has the suite's revision, and not the spec's edition`
  return translate(entry)
    .map((each) => findUnknownName(each, cases.exists))
    .find(Boolean)
}

function listAddedSince(edition: number, suite: Suite): readonly string[] {
  if (edition > currentEdition)
    throw new UnusableBaseline(
      `is of revision ${edition}, and this suite of ${currentEdition}; upgrade zoospec`,
    )
  return addedCases
    .slice(edition + 1 - firstListedEdition)
    .flatMap((added) => added[suite === 'ensemble' ? 'server' : suite] ?? [])
}

const text = v.optional(v.string(), '')
const toggle = v.optional(v.boolean(), false)
const listOf = <Item extends v.GenericSchema>(item: Item) => v.optional(v.array(item), [])
const failure = { rule: text, code: text, isIntermittent: toggle }

const resultShape = someFields({
  ...failure,
  suite: v.optional(v.picklist(suites)),
  name: v.string(),
  file: text,
  outcome: v.picklist(['kept', 'broken', 'skipped']),
  why: text,
  further: listOf(someFields(failure)),
  omitted: listOf(v.string()),
})

const reportShape = someFields({
  results: v.array(resultShape),
  edition: v.optional(v.number(), 0),
  variant: v.optional(someFields({ id: v.string() })),
  isPartial: toggle,
  target: v.optional(anyObject(), {}),
  choices: listOf(someFields({ rule: v.string(), text: v.string() })),
  behaviours: v.optional(v.record(v.string(), v.record(v.string(), v.union([v.boolean(), v.number()]))), {}),
  outages: listOf(someFields({ cases: listOf(v.string()) })),
})

const scenarioShape = someFields({
  name: v.string(),
  edition: v.optional(v.number(), 0),
  broken: v.nullable(anyObject()),
  scenariosLeft: v.number(),
})

const read = <Schema extends v.GenericSchema>(schema: Schema, value: unknown) =>
  checkShape(schema, value, 'it', (message) => new UnusableBaseline(`is a damaged JSON report: ${message}`))

/** Converts the output of `--json`, of any version. A case that passed gets the value `pass`. */
function convertReport(json: string): readonly Entry[] {
  const { results, edition, variant, target, choices, behaviours, outages, isPartial } = parseReport(json)
  if (isPartial || results.some(({ why }) => why === 'the run was interrupted'))
    throw new UnusableBaseline('is of an interrupted run; expected the report of a complete one')
  if (results.every(({ outcome }) => outcome === 'skipped'))
    throw new UnusableBaseline('has no case that ran; expected the report of a complete run')
  const entries: Entry[] = []
  const add = (suite: Suite, kind: Entry['kind'], name: string, value: unknown) =>
    // PowerShell's `>` turns a typographic apostrophe into three other characters.
    void entries.push({
      suite,
      kind,
      name: idOf(findCurrentName(name).replaceAll(/ΓÇÖ|ÔÇÖ|â€™/g, "'")),
      value: String(value),
    })
  const inOutages = new Set(outages.flatMap(({ cases }) => cases))
  for (const result of results) {
    const { suite = inferSuite(target), name, file, outcome, why, omitted, further } = result
    const lacked = /^the server does not offer (.*)/.exec(why)?.[1]!.split(', ') ?? []
    for (const each of [...omitted, ...lacked]) add(suite, 'feature', each, 'missing')
    for (const each of outcome === 'broken' ? [result, ...further] : []) {
      const isListed = edition >= firstEditionWithProblems ? !isCrash(each) : each.code === lateness.name
      const [problem] = namesOfProblem({ rule: each.rule, code: each.code || each.rule })
      if (isListed) entries.push({ suite, kind: 'problem', name: problem!, value: 'fail' })
    }
    const isFatal = [result, ...further].some(isCrash)
    const feature = findProbedFeature(idOf(name))
    if (file.startsWith('src/conform/suite/target/')) {
      if (outcome !== 'broken') continue
      const value = isFatal ? 'fatal' : result.isIntermittent ? 'flaky' : undefined
      if (feature === undefined) add(suite, 'probe', name, value ?? 'fail')
      else add(suite, 'feature', feature, value ?? 'missing')
    } else if (isFatal || inOutages.has(name)) add(suite, 'case', name, 'fatal')
    else if (outcome === 'skipped')
      add(suite, 'case', name, why.startsWith('not reached: the server ') ? 'untested' : 'skip')
    else add(suite, 'case', name, result.isIntermittent ? 'flaky' : outcome === 'kept' ? 'pass' : 'fail')
  }
  const [, maxBuffer] = /jute\.maxbuffer of (\d+) bytes/.exec(json) ?? []
  for (const suite of new Set(entries.map((each) => each.suite))) {
    add(suite, 'edition', '', edition)
    if (variant !== undefined) add(suite, 'variant', '', variant.id)
    // Before edition 9, a crash that didn't recur failed no case.
    if (edition < 9 && outages.length > 0) add(suite, 'probe', 'the server keeps serving', 'fatal')
    for (const each of choices)
      entries.push({ suite, kind: 'choice', name: `${each.rule}: ${idOf(each.text)}`, value: 'made' })
    for (const [name, value] of Object.entries({ ...(maxBuffer && { maxBuffer }), ...behaviours[suite] })) {
      // Before edition 11, a lost handshake made the next longer request pass for the minimum.
      const isGuessed = edition < 11 && name === 'minSessionTimeout' && [10, 100].includes(Number(value))
      if (!isGuessed) add(suite, 'behaviour', name, value)
    }
  }
  return entries
}

/** `conform peer --real` prints one object on each line, and the other commands one in all. */
function parseReport(json: string): v.InferOutput<typeof reportShape> {
  const lines = json.trim().split('\n')
  const values = (lines.every((line) => /^\{.*\}\s*$/.test(line)) ? lines : [json]).map(parseObject)
  if (!('matched' in values[0]!)) return read(reportShape, values[0])
  const scenarios = values.map((each) => read(scenarioShape, each))
  return read(reportShape, {
    edition: scenarios[0]!.edition,
    isPartial: scenarios.at(-1)!.scenariosLeft > 0,
    results: scenarios.map(({ name, broken }) => ({
      ...broken,
      suite: 'real',
      name,
      outcome: broken ? 'broken' : 'kept',
    })),
  })
}

function parseObject(json: string): object {
  try {
    return JSON.parse(json) as object
  } catch (error) {
    throw new UnusableBaseline(`is a damaged JSON report: ${(error as Error).message.split('\n')[0]!}`)
  }
}

/** The earliest reports don't name their suite. */
function inferSuite({ addresses, tickTime, port }: Readonly<Record<string, unknown>>): Suite {
  if (port !== undefined) return Array.isArray(addresses) && addresses.length > 1 ? 'ensemble' : 'server'
  return tickTime === undefined ? 'client' : 'peer'
}
