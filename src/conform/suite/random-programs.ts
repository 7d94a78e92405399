/** Property-based testing for `zoospec conform --minutes`: runs random programs of several clients. fast-check shrinks a failure to a reusable case. */
import * as fc from 'fast-check'
import { extensions, type OperationName, operationsWith } from '../../../spec/vocabulary/index.js'
import { parseRequest } from '../../compare/scenario/scenario-command.js'
import type { Case } from './case.js'
import { parseCases } from './case-file.js'
import { pendingWrites } from './generated/pending-writes.js'
import { featuresOf, featuresOfRequest } from './target/features-of.js'
import { findingsOf, joinFindings, type Result } from './result.js'
import { runProperty } from './run-property.js'
import type { Target } from './target/target.js'
import { violatedRules, waiverOf, type Waivers } from './verdict.js'
import { isConventional } from './write-guard.js'
import { arbitraryRequest } from './generated/arbitrary-request.js'
import { formatRequest } from '../../compare/traces/format-request.js'
import { writesOutside } from './skip.js'

const client = fc.constantFrom('a', 'b', 'c')

/** Other clients' watches affect its result (WATCHER-52), so it can't be predicted during concurrent cases. */
const seesOthers = /^checkWatches/
/** Apache may return MarshallingError instead while any client of the server has a recursive watch. */
const unpredictable = /^(check|remove)Watches [^/]/
/** Requests of the cases that are marked as destructive. They may close the connection, which loses earlier replies (TREE-88). */
const mayHarm = /^deleteContainer/

/** Programs without requests that the target lacks. */
async function programsFor(
  target: Target,
  destructive: boolean,
): Promise<fc.Arbitrary<readonly (readonly string[])[]>> {
  const missing = new Set([...target.missing, ...target.faulty.keys()])
  if (target.closesSilently === true) missing.delete('closeSession')
  const isOffered = (text: string) => !featuresOfRequest(parseRequest(text)).some((each) => missing.has(each))
  const { isGuarded = false } = target
  const isAllowed = (text: string) => !isGuarded || isConventional(parseRequest(text))
  const offered = request.filter(
    (text) =>
      !unpredictable.test(text) && isOffered(text) && isAllowed(text) && (destructive || !mayHarm.test(text)),
  )
  const line = ([who, what]: readonly [string, string]) => `${who}: ${what}`
  const asked = fc.tuple(client, offered).map(line)
  const together = fc
    .tuple(
      client,
      offered.filter((text) => !seesOthers.test(text) && !mayHarm.test(text)),
    )
    .map(line)
  /** Lines of a case. */
  const step: fc.Arbitrary<readonly string[]> = fc.oneof(
    { weight: 20, arbitrary: asked.map((line) => [line]) },
    {
      weight: 10,
      arbitrary: fc
        .array(together, { minLength: 2, maxLength: 8 })
        .map((lines) => lines.map((line, at) => (at === 0 ? line : `  ${line}`))),
    },
    { weight: missing.has('closeSession') ? 0 : 1, arbitrary: client.map((who) => [`${who}: closeSession`]) },
    { weight: 1, arbitrary: client.map((who) => [`${who}: disconnect`]) },
    { weight: 1, arbitrary: client.map((who) => [`${who}: connect`]) },
    {
      weight: missing.has('resumption') ? 0 : 3,
      arbitrary: fc
        .tuple(client, client, fc.constantFrom('', '', '', ' passwd=wrong'))
        .map(([who, whose, oddity]) => [`${who}: connect session=${whose}${oddity}`]),
    },
  )
  const mixed = fc.array(step, { minLength: 3, maxLength: 30 })
  const pending = pendingWrites(!isGuarded && !missing.has('quotas')).map((lines) => [lines])
  const [example] = await fc.sample(fc.noBias(pending), { seed: 1, numRuns: 1 })
  if ([...featuresOf(caseOf(example!, 0))].some((each) => missing.has(each))) return mixed
  return fc.oneof({ weight: 4, arbitrary: mixed }, { weight: 1, arbitrary: pending })
}

export interface ProgramRunner {
  readonly target: Target
  readonly run: (program: Case) => Promise<Result>
}

export interface RandomOptions {
  readonly seed: number
  readonly milliseconds: number
  /** Whether programs may have requests that may stop the target or spoil its data. */
  readonly destructive?: boolean | undefined
  /** Known deviations of the target don't end the run. */
  readonly waivers?: Waivers
  /** Nor do failures that this function accepts, such as those of a baseline. */
  readonly isKnown?: (result: Result) => boolean
  /** Called with the number of programs so far. */
  readonly ended?: (programs: number) => void
}

/** Runs programs until the time is up or one breaks a rule: the result of the shortest that does, or of all together. */
export async function runRandomPrograms(
  { target, run }: ProgramRunner,
  { seed, milliseconds, destructive = false, waivers = new Map(), isKnown, ended }: RandomOptions,
): Promise<Result> {
  const began = performance.now()
  let programs = 0
  let differsFromSpec: true | undefined
  let broken: Result | undefined
  const arbitrary = await programsFor(target, destructive)
  const end = performance.now() + milliseconds
  const property = fc.property(arbitrary, async (steps) => {
    // `PreconditionFailure(true)` interrupts fast-check, but never in a program, which needs the suite's connections.
    if (performance.now() > end) throw new fc.PreconditionFailure(true)
    const own = await run(caseOf(steps, seed))
    const result = own.outage ?? own
    if (result.skip === writesOutside) return true
    if (result.outcome === 'skipped') throw new Error(`${result.case.name} was not played: ${result.why!}`)
    programs++
    differsFromSpec ??= result.differsFromSpec
    ended?.(programs)
    const isAccepted = (each: Result) =>
      waiverOf(each, waivers, violatedRules(each)) || isKnown?.(joinFindings([each]))
    if (result.deviation === undefined || findingsOf(result).every(isAccepted)) return true
    broken = result // the last failure is the shortest
    return false
  })
  const { errorInstance } = await runProperty(property, { seed, numRuns: 1_000_000_000 })
  if (broken !== undefined) return broken
  if (errorInstance instanceof Error) throw errorInstance
  const name = `${programs} random programs of seed ${seed}`
  const seconds = (performance.now() - began) / 1000
  return {
    case: { ...caseOf([], seed), name },
    outcome: 'passed',
    transcript: [],
    decided: [],
    seconds,
    ...(differsFromSpec && { differsFromSpec }),
  }
}

function caseOf(steps: readonly (readonly string[])[], seed: number): Case {
  const text = ['# SERVICE-22: a random program', ...steps.flat()].join('\n')
  return {
    ...parseCases(text, `seed ${seed}`)[0]!,
    name: `a random program of seed ${seed}`,
    isGenerated: true,
  }
}

/** Few paths, so that clients conflict: parents, children, and occasionally an invalid path. */
const path = fc.oneof(
  { weight: 20, arbitrary: fc.constantFrom('/a', '/b', '/a/x', '/a/y', '/a/x/z', '/b/x', '/c') },
  { weight: 1, arbitrary: fc.constant('/') },
  { weight: 1, arbitrary: fc.constantFrom('/a/', '//a', 'a', '/a/../b', '/a//x', '/.') },
)
const mode = fc.oneof(
  { weight: 6, arbitrary: fc.constant('persistent') },
  { weight: 4, arbitrary: fc.constant('ephemeral') },
  { weight: 2, arbitrary: fc.constantFrom('persistentSequential', 'ephemeralSequential', 'container') },
  { weight: 1, arbitrary: fc.constantFrom('persistentWithTTL', '9') },
)
const acl = fc.oneof(
  { weight: 8, arbitrary: fc.constant('world:anyone:cdrwa') },
  {
    weight: 1,
    arbitrary: fc.constantFrom(
      'auth::cdrwa',
      'world:anyone:r',
      'world:anyone:cdr;auth::cdrwa',
      'digest:ann:x:r',
      'ip:127.0.0.1:cdrwa',
      'ip:10.0.0.0/8:cdrwa',
      'ip:127.0.0.0/300:r',
      'null',
      'nobody:here:r',
    ),
  },
)
const version = fc.constantFrom(-1, -1, -1, 0, 1, 2)
const data = fc.constantFrom('', 'one', 'longer', 'null')
const watch = fc.constantFrom('', ' watch', ' watch')

const create = fc
  .tuple(fc.constantFrom('create', 'create', 'create2'), path, data, mode, acl)
  .map(([op, at, bytes, kind, list]) => `${op} ${at} data=${bytes} mode=${kind} acl=${list}`)
const deletion = fc.tuple(path, version).map(([at, expected]) => `delete ${at} version=${expected}`)
const setData = fc
  .tuple(path, data, version)
  .map(([at, bytes, expected]) => `setData ${at} data=${bytes} version=${expected}`)

const generated = (op: OperationName) =>
  arbitraryRequest({ path, prefix: path, version }, op).map(formatRequest)

const part = fc.oneof(
  fc.tuple(path, data, mode).map(([at, bytes, kind]) => `create ${at} data=${bytes} mode=${kind}`),
  fc.tuple(path, mode).map(([at, kind]) => `create2 ${at} mode=${kind}`),
  deletion,
  setData,
  fc.tuple(path, version).map(([at, expected]) => `check ${at} version=${expected}`),
  ...operationsWith({ partOf: 'multi', isExtension: true }).map(generated),
)
const paths = fc
  .uniqueArray(fc.constantFrom('/a', '/b', '/a/x', '/c'), { maxLength: 3 })
  .map((list) => list.join(','))

/** Generates random requests as commands of scenario files. */
export const request = fc.oneof(
  { weight: 12, arbitrary: create },
  { weight: 6, arbitrary: deletion },
  { weight: 8, arbitrary: setData },
  {
    weight: 14,
    arbitrary: fc
      .tuple(fc.constantFrom('exists', 'getData', 'getChildren', 'getChildren2'), path, watch)
      .map((words) => words.join(' ').trim()),
  },
  {
    weight: 2,
    arbitrary: fc
      .tuple(path, acl, version)
      .map(([at, list, expected]) => `setACL ${at} acl=${list} version=${expected}`),
  },
  { weight: 4, arbitrary: fc.array(part, { maxLength: 4 }).map((ops) => `multi ${ops.join('; ')}`) },
  {
    weight: 1,
    arbitrary: fc
      .array(
        fc.tuple(fc.constantFrom('getData', 'getChildren'), path).map((words) => words.join(' ')),
        { maxLength: 3 },
      )
      .map((ops) => `multiRead ${ops.join('; ')}`),
  },
  {
    weight: 2,
    arbitrary: fc
      .tuple(fc.constantFrom('getACL', 'sync', 'getAllChildrenNumber'), path)
      .map((words) => words.join(' ')),
  },
  { weight: 1, arbitrary: path.map((at) => `getEphemerals ${at}`) },
  { weight: 1, arbitrary: path.map((at) => `createContainer ${at}`) },
  { weight: 1, arbitrary: fc.constant('deleteContainer') },
  {
    weight: 1,
    arbitrary: fc.tuple(path, fc.constantFrom(0, 5, 4000)).map(([at, ttl]) => `createTTL ${at} ttl=${ttl}`),
  },
  {
    weight: 4,
    arbitrary: fc
      .tuple(path, fc.constantFrom('persistent', 'persistentRecursive', 'persistentRecursive'))
      .map(([at, kind]) => `addWatch ${at} mode=${kind}`),
  },
  {
    weight: 2,
    arbitrary: fc
      .tuple(
        fc.constantFrom('removeWatches', 'checkWatches'),
        path,
        fc.constantFrom('children', 'data', 'any'),
      )
      .map(([op, at, type]) => `${op} ${at} type=${type}`),
  },
  {
    weight: 2,
    arbitrary: fc
      .tuple(fc.constantFrom(0, 3, 6, 100), paths, paths, paths, paths, paths)
      .map(
        ([since, d, e, c, p, r]) =>
          `setWatches2 since=${since} data=${d} exist=${e} child=${c} persistent=${p} recursive=${r}`,
      ),
  },
  { weight: 1, arbitrary: fc.tuple(paths, paths).map(([d, c]) => `setWatches since=2 data=${d} child=${c}`) },
  { weight: 2, arbitrary: fc.constantFrom('auth digest ann:secret', 'auth digest bob:pass', 'auth ip x') },
  { weight: 1, arbitrary: fc.constantFrom('whoAmI', 'ping') },
  ...extensions.map((op) => ({ weight: 2, arbitrary: generated(op) })),
)
