/** What the client gives to applications goes into JSON without a replacer, and compares like a plain object. */
import { deepStrictEqual } from 'node:assert/strict'
import test from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'

const parsed = (value: unknown): unknown => JSON.parse(JSON.stringify(value))

test('JSON has stats from all calls, with bigints as decimal text', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const created = await client.create('/a', 'x')
  const { czxid } = created.stat
  const expected = {
    czxid: String(czxid),
    pzxid: String(czxid),
    ephemeralOwner: '0',
    numChildren: 0,
    dataLength: 1,
  }
  const [stat, znode, { stat: ofList }, access] = await Promise.all([
    client.exists('/a'),
    client.getData('/a'),
    client.getChildren('/a'),
    client.getACL('/a'),
  ])
  const results = await client.multi([{ create: '/b' }, { setData: '/a', data: 'y' }, { check: '/a' }])
  const { value: watched } = await client.watchData('/a').next()
  const stats = [created.stat, stat, znode.stat, ofList, access.stat, watched!.stat, results[1]]
  for (const each of stats) t.like(parsed(each), { ...expected, mzxid: String(each!.mzxid) })
  t.like(parsed(znode), { stat: expected, data: { type: 'Buffer', data: [120] } })
  t.like(parsed(results), [{ path: '/b' }, { version: 1 }])
  t.like(parsed(await client.setData('/a', 'z')), expected)
  t.like(parsed(await client.setACL('/a', access.acl)), expected)
})

test('a stat equals a plain object, and can be cloned', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const { stat } = await client.create('/a', 'x')
  const plain = { ...stat }
  t.deepEqual(stat, plain)
  t.deepEqual(plain, stat)
  deepStrictEqual(stat, plain)
  deepStrictEqual(plain, stat)
  deepStrictEqual(structuredClone(stat), plain)
  t.false(Object.keys(stat).includes('toJSON'))
})

test('JSON has errors, sessions and configurations, and no password', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const failed = await t.throwsAsync(client.getData('/a'), { code: 'NoNode' })
  t.deepEqual(parsed(failed), {
    name: 'ZooKeeperError',
    code: 'NoNode',
    path: '/a',
    effect: 'none',
    message: 'getData /a: NoNode',
  })
  const session = { id: String(client.session.id), timeout: client.session.timeout }
  t.deepEqual(parsed(client.session), session)
  t.deepEqual(parsed(client), { state: 'connected', session })
  t.deepEqual(parsed(await client.getConfiguration()), { version: '0', lines: [], clients: [] })
})

test('JSON has what a client holds, with its token', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const lock = await client.lock('/lock')
  t.deepEqual(parsed(lock), { isHeld: true, token: String(lock.token) })
  await lock.release()
  t.like(parsed(lock), { isHeld: false })
})
