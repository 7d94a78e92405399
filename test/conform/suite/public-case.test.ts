/** `zoospec/conform` takes and returns cases without a `kind`, and its results have the caller's own objects. */
import test from 'ava'
import {
  type Case,
  conform,
  Interrupted,
  parseCases,
  readCases,
  type Result,
} from '../../../src/conform/suite/conform.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

const written = parseCases('# TREE-38: own\na: create /x', 'own.txt')[0]!
const builtIn = readCases()
const others = (['exchange', 'crashes', 'files'] as const).map((field): Case => ({
  ...written,
  steps: [],
  [field]: builtIn.find((each) => field in each)![field],
}))
const cases = [written, ...others]

test('public cases have no kind', (t) => {
  t.false([written, ...builtIn].some((each) => 'kind' in each))
})

test('the fields of a hand-written case decide how it runs, and its result has the same object', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  const reported = new Set<Result>()
  const { results } = await conform(
    { port: server.port },
    { cases, replyTimeout: 60_000, ended: (each) => reported.add(each) },
  )
  t.deepEqual(
    results.map(({ outcome }) => outcome),
    ['kept', 'kept', 'skipped', 'skipped'],
  )
  t.not(results[1]!.transcript.length, 0)
  t.true(results.every((each, at) => each.case === cases[at] && reported.has(each)))
})

test('the results of an interrupted run have the given cases', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  const stop = new AbortController()
  const options = { cases, replyTimeout: 60_000, signal: stop.signal, ended: () => stop.abort() }
  const { results } = await t.throwsAsync(conform({ port: server.port }, options), {
    instanceOf: Interrupted,
  })
  t.deepEqual(
    results.map((each) => cases.indexOf(each.case)),
    [0, 1, 2, 3],
  )
})
