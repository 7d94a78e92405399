/** The oracle of the cases of replication, on trees and replies with one mistake each. */
import test from 'ava'
import { service } from '../../../spec/service/standard-service.js'
import { ErrorCode, type Reply, type Request } from '../../../spec/vocabulary/index.js'
import { parseRequest } from '../../../src/compare/scenario/scenario-command.js'
import { Coverage } from '../../../src/compare/traces/rule-coverage.js'
import { classOfCase } from '../../../src/conform/suite/case-class.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { Details } from '../../../src/conform/suite/oracle/details.js'
import type { MemberTree, ZnodeFields } from '../../../src/conform/suite/replication/member-tree.js'
import { Model } from '../../../src/conform/suite/replication/model.js'
import { PendingRequests } from '../../../src/conform/suite/replication/pending-requests.js'
import { replicationCases } from '../../../src/conform/suite/replication/replication-cases.js'
import { ReplicationOracle } from '../../../src/conform/suite/replication/replication-oracle.js'
import type { ReplicationOptions, Session } from '../../../src/conform/suite/replication/session.js'
import { optionalFeatures, pendingWrites, setUp } from '../../../src/conform/suite/replication/workload.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { featuresOf } from '../../../src/conform/suite/target/features-of.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { inGate } from '../../support/skips.js'

const root = '/case'
const settings = {
  skipAcl: false,
  extendedTypes: false,
  enforceQuota: false,
  superDigest: null,
  tickTime: 1000,
  minSessionTimeout: 2000,
  maxSessionTimeout: 20_000,
}

function createModel(): Model {
  const model = new Model(
    service,
    { settings, zxid: 0n, nodes: new Map(), address: '127.0.0.1' },
    new Coverage(),
  )
  model.connect({ protocolVersion: 0, timeOut: 20_000, sessionId: 1n, passwd: new Uint8Array(16) })
  model.call(1, parseRequest(`create ${root}`))
  return model
}

/** A second model stands for the servers. @param answer the reply to a pending request; undefined closes the connection */
async function createScene(answer: (request: Request, server: Model) => Reply | undefined = () => undefined) {
  const [server, details] = [createModel(), new Details(false)]
  const oracle = new ReplicationOracle(createModel(), details, {
    root,
    offers: () => true,
  } as unknown as ReplicationOptions)
  const request = async (sent: Request) => answer(sent, server) ?? Promise.reject(new Error('closed'))
  const ask = async (sent: Request) => server.call(1, sent)
  const session = { server: 1, connection: 1, ask, client: { request, events: [] } } as unknown as Session
  const tree = () => server.readTree(root)
  for (const text of setUp) await oracle.call(session, text)
  oracle.compare([], [tree(), tree()])
  oracle.hasFaults = true
  const sendPending = async () => {
    const pending = new PendingRequests(session, oracle, root, true)
    await pending.awaitReplies(60_000)
    return pending
  }
  const commit = (text: string) => server.call(1, oracle.prepare(text)!)
  return {
    oracle,
    server,
    session,
    tree,
    sendPending,
    commit,
    codes: () => details.found.map(({ deviation }) => deviation.code),
  }
}

const altered = (tree: MemberTree, path: string, fields: ZnodeFields): MemberTree =>
  new Map([...tree, [root + path, { ...tree.get(root + path), ...fields }]])

test('each wrong field after a failover has one code, on one member or on all', async (t) => {
  for (const field of Object.keys((await createScene()).tree().get(`${root}/round`)!))
    for (const isOnAll of [false, true]) {
      const { oracle, tree, codes } = await createScene()
      const wrong = altered(tree(), '/round', { [field]: 77 })
      oracle.compare([], [isOnAll ? wrong : tree(), wrong])
      t.deepEqual(codes(), [`member-differs ${field}`])
    }
})

test('a field that is wrong without a failover is not checked, but members must agree on it', async (t) => {
  const { oracle, tree, codes } = await createScene()
  const wrong = altered(tree(), '/round', { dataLength: 0 })
  for (oracle.hasFaults of [false, true]) oracle.compare([], [wrong, wrong])
  t.deepEqual(codes(), [])
  t.regex([...oracle.unchecked].join(), /the value of dataLength/)
  oracle.compare([], [wrong, tree()])
  t.deepEqual(codes(), ['member-differs dataLength'])
})

test('a new znode needs the data of the spec and a new zxid, even if all members agree', async (t) => {
  const { oracle, session, tree, codes } = await createScene()
  await oracle.call(session, 'create /new data=1')
  const wrong = altered(tree(), '/new', { czxid: 3n, data: new Uint8Array() })
  oracle.compare([], [wrong, wrong])
  t.deepEqual(codes(), ['member-differs data', 'member-reuses-zxid'])
})

test('a member must send exactly the notifications of the spec', async (t) => {
  const { oracle, server, session, tree, codes } = await createScene()
  for (const text of ['getData /round watch', 'delete /round']) await oracle.call(session, text)
  oracle.compare([session], [tree(), tree()])
  session.client!.events.push({
    type: 'notification',
    sequence: 0,
    notification: server.notifications[1]![0]!,
  })
  oracle.compare([session], [tree(), tree()])
  t.deepEqual(codes(), ['member-omits notification', 'member-invents notification'])
})

test('any prefix of the pending writes may take effect, and nothing else', async (t) => {
  const writes = [...pendingWrites.values()]
  const codesAfter = async (applied: readonly string[]) => {
    const { oracle, tree, sendPending, commit, codes } = await createScene()
    const pending = await sendPending()
    for (const text of applied) commit(text)
    pending.resolve(tree(), 2)
    oracle.compare([], [tree(), tree()])
    return codes()
  }
  for (let count = 0; count <= writes.length; count++)
    t.deepEqual(await codesAfter(writes.slice(0, count)), [])
  t.deepEqual(await codesAfter(writes.slice(1)), ['pending-request skipped'])
  t.deepEqual(await codesAfter([...writes, writes[1]!]), ['member-differs version'])
})

test('a read must not show a write that has no quorum', async (t) => {
  const { session, sendPending, codes } = await createScene((request, server) => void server.call(1, request))
  await (await sendPending()).expectNoEffect(session)
  t.deepEqual(codes(), ['pending-request visible'])
})

test('a member that wakes up must not answer from its old tree', async (t) => {
  const { oracle, tree, sendPending, codes } = await createScene((request, server) => server.call(1, request))
  for (const text of ['setData /round data=2', 'create /pending/lock'])
    oracle.model.call(1, oracle.prepare(text)!)
  const pending = await sendPending()
  pending.resolve(tree(), 2)
  t.deepEqual(codes(), [
    'member-answers create',
    'pending-request stale-after-sync',
    'pending-request stale-after-write',
  ])
})

test('an error for a lost leader leaves the effect of a write open', async (t) => {
  const { oracle, tree, sendPending, commit, codes } = await createScene(() => ({
    xid: 1,
    zxid: 0n,
    err: ErrorCode.OperationTimeout,
  }))
  const pending = await sendPending()
  commit('delete /pending/deleted')
  pending.resolve(tree(), 2)
  oracle.compare([], [tree(), tree()])
  t.deepEqual(codes(), [])
})

test('the basic cases of durability, failover and replication are Essential, and need no create2', (t) => {
  const freed = readCases().filter(({ name }) =>
    [
      'a crash during writes loses no answered write',
      'without a quorum no write is answered',
      'if all servers crash, they have everything',
      'a session outlives a crash',
      'a session moves away from a server that crashed',
      'a session continues over another server',
      'a wrong password is refused on another server',
    ].some((title) => name.includes(title)),
  )
  t.is(freed.length, 7)
  for (const each of [...freed, ...replicationCases()]) {
    t.is(classOfCase(each), 'Essential', each.name)
    t.false(featuresOf(each).has('create2'), each.name)
  }
})

inGate(test)('a case of replication needs neither roles nor optional features', async (t) => {
  const server = await startServer({ config: { maxClientCnxns: 0 } })
  t.teardown(() => server.stop())
  // One server that never stops is an ensemble whose members agree, but need no quorum.
  const addresses = [1, 2, 3].map(() => ({ host: '127.0.0.1', port: server.port }))
  const ignore = async () => {}
  const control = { kill: ignore, start: ignore, pause: ignore, resume: ignore }
  const cases = replicationCases().filter(({ name }) => /followers are paused|a crashed follower/.test(name))
  const { results } = await runSuite(addresses, cases, {
    control,
    without: optionalFeatures,
    replyTimeout: 60_000,
  })
  t.like(results, [{ deviation: { code: 'pending-request answered' } }, { outcome: 'passed' }])
  t.regex(results[1]!.unchecked!.join(), /srvr doesn't report.*requests that need ephemerals/)
})
