/** The results of `zoospec/conform` refer to the caller's own cases. */
import test from 'ava'
import { conform, Interrupted, parseCases, type Result } from '../../../src/conform/suite/conform.js'
import { serveFor } from '../../support/server.js'

const cases = parseCases('# TREE-38: one\na: create /x\n# TREE-38: two\na: create /y', 'own.txt')

test('the library reports each result as it ends, with the given case', async (t) => {
  const { port } = await serveFor(t)
  const reported = new Set<Result>()
  const { results } = await conform(
    { port },
    { cases, replyTimeout: 60_000, ended: (each) => reported.add(each) },
  )
  t.deepEqual(
    results.map(({ outcome }) => outcome),
    ['passed', 'passed'],
  )
  t.true(results.every((each, at) => each.case === cases[at] && reported.has(each)))
})

test('the results of an interrupted run have the given cases', async (t) => {
  const { port } = await serveFor(t)
  const stop = new AbortController()
  const options = { cases, atOnce: 1, replyTimeout: 60_000, signal: stop.signal, ended: () => stop.abort() }
  const { results } = await t.throwsAsync(conform({ port }, options), { instanceOf: Interrupted })
  t.deepEqual(
    results.map((each) => cases.indexOf(each.case)),
    [0, 1],
  )
})
