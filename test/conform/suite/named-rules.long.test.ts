/** The suite on zoospec's server with single mistakes in its code: the report names the rule that each violates. */
// runner: alone
import test from 'ava'
import { causesOf } from '../../../src/conform/suite/causes.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import type { Release } from '../../../src/conform/suite/target/releases.js'
import { mutants } from '../../../tools/mutants/list/index.js'
import { importMutated } from '../../../tools/mutants/import-mutated.js'
import type * as embedded from '../../../src/server/io/embedded-server.js'

/** The report of a faulty server for the cases with some words in their names, the most frequent cause first. */
async function namedBy(
  mistake: string,
  words: string,
  options: { release?: Release } = {},
): Promise<readonly string[]> {
  const mutant = mutants.find(({ id }) => id === mistake)!
  const { startServer } = (await importMutated(
    'dist/src/server/io/embedded-server.js',
    mutant,
  )) as typeof embedded
  const server = await startServer({
    config: { maxClientCnxns: 0, tickTime: 200, maxSessionTimeout: 60_000 },
  })
  const cases = readCases().filter(({ name }) => name.includes(words))
  const { results } = await runSuite({ host: '127.0.0.1', port: server.port }, cases, {
    replyTimeout: 20_000,
    ...options,
  })
  await server.stop()
  return causesOf(results).map((cause) => `${cause.rule}: ${cause.text}`)
}

const mistakes = [
  [
    'ephemerals-outlive-their-session',
    'SESSION-33: ephemerals outlive their session',
    'a session ends after its timeout',
  ],
  [
    'requests-do-not-renew',
    'SESSION-25: pings do not renew a session',
    'a client that pings keeps its session',
  ],
  [
    'told-of-what-it-may-not-read',
    'WATCHER-39: NodeCreated is sent to a client that may not read the znode',
    'WATCHER-39',
  ],
  [
    'set-watches-tells-what-is-known',
    'WATCHER-61: setWatches sends NodeDataChanged for a change that its client has seen',
    'WATCHER-61',
  ],
  ['sequence-from-cversion', 'TREE-42: a sequential znode has a wrong number', 'TREE-42'],
] as const

for (const [mistake, cause, words] of mistakes)
  test(`the mistake ${mistake} is reported as ${cause}`, async (t) => {
    const found = await namedBy(mistake, words)
    t.is(found[0], cause, found.join('\n'))
  })

test('WATCHER-67: setWatches without a check is an earlier release, unless the newest is required', async (t) => {
  t.deepEqual(await namedBy('set-watches-ignores-the-acl', 'WATCHER-67'), [])
  const [cause] = await namedBy('set-watches-ignores-the-acl', 'WATCHER-67', { release: '3.9' })
  t.is(cause, 'WATCHER-67: NodeDataChanged is sent to a client that may not read the znode')
})
