/** CLIENT-38: no client has more ephemeral znodes than its servers can delete in one transaction. */
// runner: alone, large
import test from 'ava'
import { OwnEphemerals } from '../../src/client/session/own-ephemerals.js'
import { connect, ZooKeeperError } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'

test('CLIENT-38: a client with too many ephemeral znodes is refused more of them, until it deletes some', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address, { maxBuffer: 10_000 })
  const path = `/${'x'.repeat(90)}`
  const create = () => client.create(`${path}-`, '', { ephemeral: true, sequential: true })
  const all = await Promise.allSettled(Array.from({ length: 120 }, create))
  const created = all.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []))
  t.is(created.length, Math.floor((10_000 - 256) / (4 + path.length + 11)))
  const refused = await t.throwsAsync(create(), { instanceOf: ZooKeeperError })
  t.like(refused, { code: 'TooManyEphemerals', effect: 'none' })
  t.regex(refused.message, /this client has 91 ephemeral znodes, .*; delete some first$/)
  await t.throwsAsync(
    client.multi([{ create: `${path}-`, options: { ephemeral: true, sequential: true } }]),
    {
      code: 'TooManyEphemerals',
    },
  )
  await client.create(path) // A persistent one doesn't count.
  await client.delete(created[0]!.path)
  await client.multi([{ create: `${path}-`, options: { ephemeral: true, sequential: true } }])
  await t.throwsAsync(create, { code: 'TooManyEphemerals' })
  await client.multi([{ delete: created[1]!.path }])
  await create()
})

test('znodes that others have deleted make room', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address, { maxBuffer: 1000 })
  await using other = await connect(server.address)
  const create = async () =>
    (await client.create(`/${'x'.repeat(300)}`, '', { ephemeral: true, sequential: true })).path
  const paths = [await create(), await create()]
  for (const path of paths) await other.delete(path)
  await t.throwsAsync(create, { code: 'TooManyEphemerals' })
  await client.sync()
  await new Promise(setImmediate)
  await create()
  t.pass()
})

test('thousands of ephemeral znodes are reported once', async (t) => {
  await using server = await startServer({ config: { tickTime: 2000 } })
  await using client = await connect(server.address, { sessionTimeout: 40_000 })
  const warnings: Error[] = []
  const listen = (warning: Error) => void warnings.push(warning)
  process.on('warning', listen)
  await Promise.all(
    Array.from({ length: 6000 }, () => client.create('/n-', '', { ephemeral: true, sequential: true })),
  )
  await client.sync()
  await new Promise(setImmediate)
  process.off('warning', listen)
  t.is(warnings.length, 1)
  t.regex(warnings[0]!.message, /has [56]\d{3} ephemeral znodes, such as \/n-\d{10}/)
})

test('creations whose answers were lost count, until the client has read its znodes', async (t) => {
  let answer!: (paths: readonly string[]) => void
  let reads = 0
  const read = () => (reads++, new Promise<readonly string[]>((resolve) => (answer = resolve)))
  const own = new OwnEphemerals({ read, warn() {} }, 10_000)
  const create = () => {
    const request = { op: 'create2', path: `/${'x'.repeat(95)}`, data: null, acl: [], flags: 1 } as const
    return own.around(request, () =>
      Promise.reject(new ZooKeeperError('ConnectionLoss', 'create', { effect: 'unknown' })),
    )
  }
  for (let lost = 0; lost < Math.floor((10_000 - 256) / 100); lost++)
    await t.throwsAsync(create(), { code: 'ConnectionLoss' })
  await t.throwsAsync(create(), { code: 'TooManyEphemerals' })
  t.is(reads, 1)
  answer([])
  await new Promise(setImmediate)
  // What was lost since the question still counts.
  await t.throwsAsync(create(), { code: 'ConnectionLoss' })
})

test('creations and deletions count while the client reads its znodes', async (t) => {
  let answer!: (paths: readonly string[]) => void
  const read = () => new Promise<readonly string[]>((resolve) => (answer = resolve))
  const own = new OwnEphemerals({ read, warn() {} }, 656) // Room for four.
  const path = (name: string) => `/${name.repeat(95)}`
  const create = (name: string) => {
    const request = { op: 'create2', path: path(name), data: null, acl: [], flags: 1 } as const
    return own.around(request, async () => ({ op: 'create', path: path(name) }))
  }
  for (const name of 'abcd') await create(name)
  await t.throwsAsync(create('e'), { code: 'TooManyEphemerals' })
  await own.around({ op: 'delete', path: path('a'), version: -1 }, async () => ({ op: 'delete' }))
  await create('e')
  answer('abcd'.split('').map(path))
  await new Promise(setImmediate)
  await t.throwsAsync(create('f'), { code: 'TooManyEphemerals' })
  await own.around({ op: 'delete', path: path('e'), version: -1 }, async () => ({ op: 'delete' }))
  await create('f')
})

test('the znodes of a continued session count', async (t) => {
  await using server = await startServer()
  const first = await connect(server.address)
  const create = (client: typeof first) =>
    client.create(`/${'x'.repeat(300)}`, '', { ephemeral: true, sequential: true })
  await Promise.all([create(first), create(first)])
  await using next = await connect(server.address, { maxBuffer: 1000, session: first.session })
  await next.sync()
  await next.sync()
  await t.throwsAsync(create(next), { code: 'TooManyEphemerals' })
})
