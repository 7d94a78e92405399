/** A server that leaves ephemerals behind gets one problem, however its cases notice them. */
// runner: large
import test from 'ava'
import { Details } from '../../../src/conform/suite/oracle/details.js'
import { blameLeftEphemeral } from '../../../src/conform/suite/oracle/left-ephemerals.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { findingsOf, joinFindings, type Result } from '../../../src/conform/suite/result.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import type * as embedded from '../../../src/server/io/embedded-server.js'
import { importMutated } from '../../../tools/mutants/import-mutated.js'
import { report, waive } from '../report/runs.js'

const owning = 'a: create /p\na: create /p/x mode=ephemeral\na: create /p/y mode=ephemeral'
const cases = parseCases(
  [
    ...['exists /p', 'getChildren /p', 'delete /p'].map(
      (request) => `# TREE-85: ${request}\n${owning}\na: closeSession\nb: ${request}\n`,
    ),
    `# TREE-85: a watch\n${owning}\nb: exists /p/y watch\na: closeSession\n`,
  ].join(''),
  'own.txt',
)

/** @param body replaces the deletion of a session's ephemerals */
async function runOnMutant(id: string, body: string): Promise<readonly Result[]> {
  const find = 'for (const path of paths ?? [])'
  const mutant = {
    id,
    file: 'src/core/tree/data-tree.ts',
    find,
    replace: `${body}; return; ${find}`,
    rules: [],
  }
  const { startServer } = (await importMutated(
    'dist/src/server/io/embedded-server.js',
    mutant,
  )) as typeof embedded
  const server = await startServer()
  const { results } = await runSuite({ host: '127.0.0.1', port: server.port }, cases).finally(() =>
    server.stop(),
  )
  return results
}

test('SESSION-33: a left-over ephemeral is one problem, which waivers of its symptoms accept', async (t) => {
  const results = await runOnMutant(
    'one-deleted',
    'if (paths?.length) this.delete(header, paths[0], onChange)',
  )
  const { code, text } = report(results, [], { suite: 'server' })
  t.is(code, 1)
  t.regex(text, /found +the ephemeral \/p\/y still exists, though its session was closed/)
  t.regex(
    text,
    /problem\nEssential +SESSION-33 +ephemerals outlive their session: their locks are not released\n\n/,
  )

  const symptoms = results.map((result) =>
    joinFindings(findingsOf(result).map((each) => ({ ...each, deviation: each.deviation!.symptoms![0]! }))),
  )
  const lines = report(symptoms, ['--details']).text.match(/(?<=to waive ).*/g)!
  t.notRegex(lines.join(), /ephemeral-left/)
  t.is(report(results, waive(t, lines.join('\n'))).code, 0)
})

test('a missing notification is not blamed on an ephemeral that is gone', async (t) => {
  const results = await runOnMutant(
    'silent',
    'for (const each of paths ?? []) this.delete(header, each, () => {})',
  )
  t.deepEqual(
    results.flatMap(({ deviation }) => deviation?.code?.split(' ')[0] ?? []),
    ['notification-missing'],
  )
})

test('a left ephemeral is found although the suite reads from a member that lags', async (t) => {
  const node = { ephemeralOwner: 7n, czxid: 1n }
  const spec = {
    sessionEnds: [{ session: 7n, how: 'was closed', tree: new Map([['/x', node]]), earlierDetails: 0 }],
    ownerOf: () => undefined,
    details: new Details(false),
  }
  let isBehind = true
  const member = {
    statOf: async () => (isBehind ? undefined : node),
    catchUp: async () => !(isBehind = false),
  }
  const found = await blameLeftEphemeral(spec as never, member as never)
  t.is(found?.code, 'ephemeral-left')
})
