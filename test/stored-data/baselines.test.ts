/** The baselines of earlier versions still work. Each was written by its release, for the case and the mistake of this test. */
// runner: large
import test, { type ExecutionContext } from 'ava'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { startAlteringProxy } from '../conform/suite/altering-proxy.js'
import { runConform } from '../conform/suite/run-conform.js'
import { temporaryFile } from '../support/folders.js'
import { fails, passes, report } from '../conform/report/runs.js'

/** Tests a server that returns another error for BadVersion. */
async function conformWith(t: ExecutionContext, err: ErrorCode, ...flags: readonly string[]) {
  const server = await startServer({ config: { release: '3.8', maxClientCnxns: 0 } })
  const proxy = await startAlteringProxy(server.port, (reply) => {
    if (reply.readInt32BE(12) === ErrorCode.BadVersion) reply.writeInt32BE(err, 12)
  })
  t.teardown(() => {
    proxy.close()
    return server.stop()
  })
  return runConform(`${proxy.port}`, '--only', 'a deletion with a wrong version fails', ...flags)
}

const reports = ['fecbd58d', 'e7f3c532', '557b43db', 'df7baa61', '94b87f46', '45775178', 'f9482cb1a']

for (const file of [
  ...reports.map((release) => `${release}/baseline.json`),
  '0.5.0/baseline.txt',
  '0.6.0/baseline.txt',
])
  test(`${file} accepts its failure, and lists the case once it passes`, async (t) => {
    const flags = ['--baseline', `test/stored-data/files/${file}`]
    const same = await conformWith(t, ErrorCode.NotEmpty, ...flags)
    t.is(same.code, 0, same.text)
    t.regex(same.text, /^1 case expected to fail/)
    const fixed = await conformWith(t, ErrorCode.BadVersion, ...flags)
    t.regex(fixed.text, /^now passing.*\n +server case a deletion with a wrong version fails\n/)
  })

test('only a baseline that lists problems notices another one in a failing case', async (t) => {
  const against = (release: string) =>
    conformWith(t, ErrorCode.NoNode, '--baseline', `test/stored-data/files/${release}/baseline.txt`)
  const old = await against('0.5.0')
  t.regex(old.text, /^1 case expected to fail; this baseline lists no problems, so add --update/)
  t.deepEqual([old.code, (await against('0.6.0')).code], [0, 1])
})

test('a baseline of 0.5.0 still accepts a late notification in any case, but not a lost one', (t) => {
  const args = ['--baseline', 'test/stored-data/files/0.5.0/late-baseline.txt']
  const codeOf = (code: string) =>
    report([fails('SERVICE-40: a case', 'it is wrong', { code })], args, { suite: 'server' }).code
  t.deepEqual(['notification-late', 'notification-missing'].map(codeOf), [0, 1])
})

const name = 'BROADCAST-41: a case'

test('the lines of --real --json are a baseline', (t) => {
  const line = (broken: object | null) => JSON.stringify({ matched: 1, name, broken, scenariosLeft: 0 })
  const codes = [{ rule: 'BROADCAST-41', found: 'it ends' }, null].map(
    (broken) =>
      report([fails(name)], ['--baseline', temporaryFile(t, 'real.json', line(broken))], { suite: 'real' })
        .code,
  )
  t.deepEqual(codes, [0, 1])
})

test('the report of a release that named no suite is a baseline of its own suite', (t) => {
  const results = [{ name, outcome: 'broken', rule: 'BROADCAST-41', why: 'it is wrong', allowed: [] }]
  const targets = {
    server: { port: 1, addresses: [{}] },
    ensemble: { port: 1, addresses: [{}, {}, {}] },
    peer: { command: 'x', tickTime: 200 },
    client: { command: 'x' },
  }
  for (const suite of ['server', 'ensemble', 'peer', 'client'] as const) {
    const file = temporaryFile(t, 'old.json', JSON.stringify({ target: targets[suite], results }))
    t.is(report([fails(name)], ['--baseline', file], { suite }).code, 0)
  }
})

test('a case that was added after the edition of a baseline fails no run', (t) => {
  const added = fails('SERVICE-61: a znode that replaces an empty container is not reaped in its place')
  const codeOf = (edition: number, result = added) => {
    const file = temporaryFile(t, 'baseline.txt', `server edition = ${edition}`)
    return report([passes('TREE-49: other'), result], ['--baseline', file], { suite: 'server' }).code
  }
  t.deepEqual([codeOf(11), codeOf(12), codeOf(11, fails('TREE-49: an old case'))], [0, 1, 1])
})
