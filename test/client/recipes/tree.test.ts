/** Znodes that are kept up to date in memory. */
import test from 'ava'
import { type Client, connect, type Tree, ZooKeeperError } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

/** What a tree has, once it has caught up with a change that is made now. */
async function settled(tree: Tree, writer: Client): Promise<Record<string, string>> {
  const { version } = await writer.setData(tree.path, 'last')
  // oxlint-disable-next-line no-empty-pattern -- The loop only waits for each change.
  for await (const {} of tree.changes())
    if (tree.get(tree.path)?.stat.version === version && tree.isCurrent) break
  return textsOf(tree)
}

function textsOf(tree: Tree, path = tree.path): Record<string, string> {
  const below = tree.children(path).map((name) => textsOf(tree, `${path}/${name}`))
  return Object.assign({ [path]: tree.get(path)!.data.toString() }, ...below) as Record<string, string>
}

async function textsAt(client: Client, path: string): Promise<Record<string, string>> {
  const { children } = await client.getChildren(path)
  const below = await Promise.all(children.map((name) => textsAt(client, `${path}/${name}`)))
  return Object.assign({ [path]: (await client.getData(path)).data.toString() }, ...below) as Record<
    string,
    string
  >
}

test('VALUE-14, VALUE-15: a tree has all znodes at once, and follows their changes', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using writer = await connect(server.address)
  await using app = client
  await writer.create('/app', 'root')
  for (const path of ['/app/a', '/app/a/b', '/app/a/b/c', '/app/d', '/apple']) await writer.create(path, path)
  using tree = await app.tree('/app')
  t.is(tree.size, 5)
  t.true(tree.isCurrent)
  t.deepEqual(tree.children('/app'), ['a', 'd'])
  t.is(tree.get('/app/a/b/c')!.data.toString(), '/app/a/b/c')
  t.is(tree.get('/apple'), undefined)

  const loop = tree.changes()
  t.is((await loop.next()).value!.size, 5)
  await writer.delete('/app/d')
  t.deepEqual([...(await loop.next()).value!], [['/app/d', null]])
  await writer.multi([{ create: '/app/e' }, { create: '/app/e/f', data: 'new' }, { delete: '/app/a/b/c' }])
  await writer.setData('/app/a', 'changed')
  t.deepEqual(await settled(tree, writer), await textsAt(writer, '/app'))
  tree.close()
  await loop.return()
  t.deepEqual((await tree.changes().next()).done, true)
})

test('VALUE-16: a tree finds what it has missed, in a later session too', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using writer = await connect(server.address)
  for (const path of ['/app', '/app/a', '/app/a/b', '/app/c']) await writer.create(path, path)
  using tree = await client.tree('/app')
  for (let round = 0; round < 3; round++) {
    // The session ends behind the client's back, and the tree changes before it connects again.
    const { id, password } = client.session
    await (await connect(server.address, { session: { id, password } })).close()
    await writer.create(`/app/a/${round}`, 'new')
    await writer.create(`/app/a/${round}/x`, 'deep')
    await writer.setData('/app/c', `${round}`)
    if (round === 1) await writer.multi([{ delete: '/app/a/0/x' }, { delete: '/app/a/0' }])
    t.deepEqual(await settled(tree, writer), await textsAt(writer, '/app'))
  }
})

test('a tree of a znode that doesn’t exist yet is empty, and one that can’t be read is refused', async (t) => {
  await using server = await startServer()
  const auth = [{ scheme: 'digest', credentials: 'ann:secret' }]
  await using client = await connect(server.address)
  await using ann = await connect(server.address, { auth })
  using tree = await client.tree('/later')
  t.is(tree.size, 0)
  await ann.create('/later', 'now')
  t.deepEqual(await settled(tree, ann), { '/later': 'last' })
  const acl = [{ perms: 31, id: { scheme: 'auth', id: '' } }]
  await ann.create('/secret', '', { acl })
  await t.throwsAsync(client.tree('/secret'), { instanceOf: ZooKeeperError, message: /NoAuth/ })
  await t.throwsAsync(client.tree('later'), { instanceOf: ZooKeeperError })
})

test('MEMBERSHIP-14: a member changes its data in place, and keeps it in later sessions', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using reader = await connect(server.address)
  const member = await client.join('/group', 'me', 'old')
  const groups = reader.members('/group')
  const data = async (): Promise<string | undefined> => (await groups.next()).value!.get('me')?.toString()
  t.is(await data(), 'old')
  await member.setData('new')
  t.is(await data(), 'new')
  await Promise.all(['newer', 'newest'].map((text) => member.setData(text)))
  const { id, password } = client.session
  await (await connect(server.address, { session: { id, password } })).close()
  for await (const members of reader.members('/group')) {
    const znode = await reader.exists('/group/me')
    if (members.get('me')?.toString() === 'newest' && znode !== null && znode.ephemeralOwner !== id) break
  }
  await t.throwsAsync(member.setData(7 as never), { message: /data is a string/ })
  // MEMBERSHIP-12: while the name is another's, the member waits, and doesn't write there.
  await reader.multi([{ delete: '/group/me' }, { create: '/group/me', data: 'another' }])
  const changing = member.setData('x')
  await client.sync()
  t.is((await client.getData('/group/me')).data.toString(), 'another')
  await reader.delete('/group/me')
  await changing
  t.is((await client.getData('/group/me')).data.toString(), 'x')
  await member.leave()
  await t.throwsAsync(member.setData('late'), { message: /the member has left/ })
  t.is(await reader.exists('/group/me'), null)
})
