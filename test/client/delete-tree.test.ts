/** `delete` with `recursive`: everything below a znode goes, whatever others do meanwhile. */
import test from 'ava'
import type { Request, Result, Stat } from '../../spec/vocabulary/index.js'
import { deleteTree } from '../../src/client/delete-tree.js'
import { connect, ZooKeeperError } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'

const recursive = true

test('delete removes a znode with everything below it, and nothing beside it', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  for (const path of ['/a/b/c/d', '/a/b/e', '/a/f', '/ab', '/app/g/h'])
    await client.create(path, '', { parents: true })
  await client.delete('/a', { recursive })
  t.deepEqual((await client.getChildren('/')).children, ['ab', 'app', 'zookeeper'])
  await client.delete('/ab', { recursive })
  await client.at('/app').delete('/g', { recursive })
  t.deepEqual((await client.getChildren('/app')).children, [])
  await t.throwsAsync(client.delete('/a', { recursive }), { message: 'delete /a: NoNode' })
})

test('delete refuses what it can’t remove as a whole before it removes a part', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await client.create('/a/b', '', { parents: true })
  for (const path of ['/', '/zookeeper'])
    await t.throwsAsync(client.delete(path, { recursive }), { code: 'BadArguments' })
  await t.throwsAsync(client.delete('/a', { recursive, version: 0 }), {
    message:
      'delete /a: BadArguments; a version is a condition for one znode, and recursive deletes others, too',
  })
  await t.throwsAsync(client.delete('/a', { recursive: 'yes' as never }), {
    message: /recursive is true or false, not "yes"/,
  })
  t.truthy(await client.exists('/a/b'))
})

test('delete says which znode it may not remove, and that others are gone', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await client.create('/a/locked/x', '', { parents: true })
  await client.create('/a/free')
  await client.setACL('/a/locked', [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }])
  const failed = await t.throwsAsync(client.delete('/a', { recursive }), { instanceOf: ZooKeeperError })
  t.is(failed.message, 'delete /a/locked/x: NoAuth; a part of what was below /a is deleted')
  t.is(failed.effect, 'unknown')
  t.deepEqual((await client.getChildren('/a')).children, ['locked'])
})

test('delete removes what others create meanwhile, and survives lost connections', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using other = await connect(server.address)
  await Promise.all(
    Array.from({ length: 500 }, (_, i) => client.create(`/a/${i % 10}/${i}`, '', { parents: true })),
  )
  const creates = (async () => {
    for (let i = 0; i < 100; i++) await other.create(`/a/${i % 10}/new-${i}`).catch(() => {})
  })()
  const deleted = client.delete('/a', { recursive })
  await other.exists('/')
  await server.kill()
  await server.start()
  await Promise.all([deleted, creates])
  await client.sync()
  t.is(await client.exists('/a'), null)
})

/** A folder whose znodes are counted. */
class FakeFolder {
  running = 0
  max = 0
  children = new Set<string>()
  created = 1n
  deletions = 0

  readonly ask = async (request: Request): Promise<Result> => {
    this.max = Math.max(this.max, ++this.running)
    await Promise.resolve()
    this.running--
    const { path } = request as { readonly path: string }
    if (request.op === 'exists') return { op: 'exists', stat: { czxid: this.created } as Stat }
    if (request.op === 'getChildren') return { op: 'getChildren', children: [...this.children] }
    if (request.op !== 'delete') return { op: 'sync', path }
    if (path !== '/a') {
      this.deletions++
      if (this.children.delete(path.slice(3))) return { op: 'delete' }
      throw new ZooKeeperError('NoNode', 'delete')
    }
    if (this.children.size > 0) throw new ZooKeeperError('NotEmpty', 'delete')
    // It takes effect, and somebody else creates the next one before the client is back.
    this.created++
    throw new ZooKeeperError('ConnectionLoss', 'delete', { effect: 'unknown' })
  }
}

test('delete sends few requests at a time, and spares a new znode after a lost answer', async (t) => {
  const folder = new FakeFolder()
  for (let i = 0; i < 20_000; i++) folder.children.add(String(i))
  await deleteTree(folder.ask, '/a', '/a')
  t.is(folder.children.size, 0)
  t.is(folder.deletions, 20_000)
  t.is(folder.max, 100)
  t.is(folder.created, 2n)
})
