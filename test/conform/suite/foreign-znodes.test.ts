/** Without `--destructive`, no request could change a znode of somebody else, and the suite leaves none of its own. */
import anyTest, { type ExecutionContext } from 'ava'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { mayHarm, writesOutside } from '../../../src/conform/suite/skip.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { creation, purpose } from '../../../src/conform/suite/suite-root.js'
import { Interrupted } from '../../../src/conform/suite/run/open-target.js'
import { buffer, int } from '../../../src/conform/suite/bytes/by-hand.js'
import { type Faults, startFaultyServer } from '../../support/faulty-server.js'
import { inGate } from '../../support/skips.js'
import { baseline, isSkipped, passes, report } from '../report/runs.js'

const test = anyTest.serial

const casesOf = (...programs: string[]) =>
  parseCases(programs.map((each, at) => `# TREE-41: case ${at}\n${each}\n`).join(''), 'own.txt')

/** @param see gets each request's operation and record as text */
async function start(t: ExecutionContext, see: (request: string) => unknown, faults: Faults = {}) {
  const endsAt = (op: string, record: Buffer) => {
    see(`${op} ${record.toString('latin1')}`)
    return false
  }
  const server = await startFaultyServer({ ...faults, endsAt })
  t.teardown(() => server.stop())
  return { host: '127.0.0.1', port: server.port }
}

inGate(test)(
  'TREE-13: a write that could reach a foreign znode is sent only with --destructive',
  async (t) => {
    const sent: string[] = []
    const address = await start(t, (request) => sent.push(request))
    const foreign = [
      ...casesOf(
        'a: setData foreign',
        'a: create /../../foreign',
        'a: multi create /x; delete @/foreign',
        'a: create /x\n  b: setACL /zookeeper/foreign',
        'a: reconfig foreign',
        'a: create /zookeeper/quota/foreign',
      ),
      ...readCases().filter(({ name }) => /TREE-13|a null path of setData/.test(name)),
    ]
    const isForeign = (each: string) =>
      /^(create|delete|setData|setACL|multi |reconfig)/.test(each) &&
      (each.includes('foreign') || each.includes('/zookeeper') || !each.includes('/zoospec-'))
    const { results } = await runSuite(address, [
      ...foreign,
      ...casesOf('a: create /x/..\na: exists @/foreign'),
    ])
    t.deepEqual(sent.filter(isForeign), [])
    t.deepEqual(
      results.map(({ skip, outcome }) => skip ?? outcome),
      [...foreign.map(() => writesOutside), 'passed'],
    )
    await runSuite(address, foreign, { destructive: true })
    t.true(sent.filter(isForeign).length >= foreign.length)
  },
)

inGate(test)('a request that no client library would send needs --destructive', async (t) => {
  const address = await start(t, () => {}, { config: { extendedTypesEnabled: true } })
  const kinds = ['create', 'create2', 'createContainer', 'createTTL', 'multi create']
  const cases = casesOf(
    ...kinds.map((kind) => `a: ${kind} /x mode=9`),
    'a: check /x',
    'a: sync ""',
    'a: create /x acl=null',
    'a: malformed 9',
    'a: malformed 14',
  )
  const outcomesWith = async (destructive: boolean) => {
    const { results } = await runSuite(address, cases, { destructive })
    return new Set(results.map(({ skip, outcome }) => skip ?? outcome))
  }
  t.deepEqual(await outcomesWith(false), new Set([mayHarm]))
  t.deepEqual(await outcomesWith(true), new Set(['passed']))
})

inGate(test)("a default run records no behaviour that it hasn't detected", async (t) => {
  const address = await start(t, () => {}, { config: { enforceQuota: true } })
  const detect = async (destructive: boolean) =>
    (await runSuite(address, [], { destructive })).target.measured.behaviours
  t.like(await detect(false), { enforceQuota: undefined, refusesCheck: undefined })
  t.like(await detect(true), { enforceQuota: true, refusesCheck: true })
})

inGate(test)("a killed run's znode with a quota is deleted only with --destructive", async (t) => {
  const address = await start(t, () => {})
  const client = await connectClient({ ...address, timeOut: 40_000 })
  const paths = ['/zoospec-1', '/zookeeper/quota/zoospec-1', '/zoospec-2']
  for (const path of paths) await client.request(creation(path, purpose.toString()))
  const existAfter = async (destructive: boolean) => {
    await runSuite(address, [], { destructive })
    const replies = await Promise.all(
      paths.map((path) => client.request({ op: 'exists', path, watch: false })),
    )
    return replies.map(({ err }) => err === 0)
  }
  t.deepEqual(await existAfter(false), [true, true, false])
  t.deepEqual(await existAfter(true), [false, false, false])
  await client.close()
})

test('a baseline that has run such a case accepts its skip', (t) => {
  const [name, other] = ['TREE-13: a case', passes('TREE-41: another')]
  t.is(report([other, isSkipped(name, writesOutside)], baseline(t, [other, passes(name)])).code, 0)
})

inGate(test)("the clean-up doesn't follow a child's name out of the suite's znode", async (t) => {
  const sent: string[] = []
  const alter: Faults['alter'] = (frame, op) =>
    op === 'getChildren' && frame.length > 16
      ? Buffer.concat([frame.subarray(0, 16), int(1), buffer('..')])
      : frame
  await runSuite(await start(t, (request) => sent.push(request), { alter }), casesOf('a: ping'))
  t.deepEqual(
    sent.filter((each) => each.includes('/..')),
    [],
  )
})

inGate(test)(
  'an interrupted case leaves nothing, though only its own identity may delete its znodes',
  async (t) => {
    const stop = new AbortController()
    const address = await start(t, (request) => request.includes('/x/locked') && stop.abort())
    const cases = casesOf(
      'a: auth digest ann:secret\na: create /x acl=auth::cdrwa\na: create /x/locked\na: delete /x/locked',
    )
    await t.throwsAsync(runSuite(address, cases, { signal: stop.signal }), { instanceOf: Interrupted })
    const client = await connectClient(address)
    const { result } = await client.request({ op: 'getChildren', path: '/', watch: false })
    t.deepEqual(result, { op: 'getChildren', children: ['zookeeper'] })
    await client.close()
  },
)
