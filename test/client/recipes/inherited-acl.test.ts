/** The ACLs of the znodes that recipes create. */
import test from 'ava'
import { type Acl, type Client, connect, Perms } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

const login = (user: string) => ({ auth: [{ scheme: 'digest', credentials: `${user}:secret` }] })
const own = (perms: number): Acl[] => [{ perms, id: { scheme: 'auth', id: '' } }]

async function aclsBelow(client: Client, path: string): Promise<(readonly Acl[])[]> {
  const acls = [(await client.getACL(path)).acl]
  for (const name of (await client.getChildren(path)).children)
    acls.push(...(await aclsBelow(client, `${path}/${name}`)))
  return acls
}

test('CLIENT-58: every znode of every recipe has the ACL of the private znode above it', async (t) => {
  await using server = await startServer()
  await using ann = await connect(server.address, login('ann'))
  await ann.create('/ann', '', { acl: own(Perms.ALL) })
  const client = ann.at('/ann')
  const lock = await client.lock('/deep/lock')
  await client.semaphore('/semaphore', 1)
  await client.barrier('/barrier', 1)
  await client.counter('/counts/hits').add()
  await client.queue('/queue').put('x')
  await client.queue('/queue').take()
  await client.topic('/topic').subscribe()
  await client.topic('/topic').publish('x')
  await client.join('/group', 'me')
  // A lock's mark exists only until its write is answered.
  const mark = `/deep/lock/_mark-${lock.token.toString(36)}-0`
  const [, { acl }] = await Promise.all([lock.multi([]), client.getACL(mark)])
  const [expected, ...acls] = await aclsBelow(ann, '/ann')
  t.true(acls.length >= 22)
  for (const each of [acl, ...acls]) t.deepEqual(each, expected)
})

test('CLIENT-58: a new item gets the ACL that its folder has now', async (t) => {
  await using server = await startServer()
  await using ann = await connect(server.address, login('ann'))
  await ann.queue('/jobs').put('public')
  await ann.setACL('/jobs', own(Perms.ALL))
  await ann.queue('/jobs').put('private')
  const last = (await ann.getChildren('/jobs')).children.at(-1)!
  t.deepEqual((await ann.getACL(`/jobs/${last}`)).acl, (await ann.getACL('/jobs')).acl)
})

test('CLIENT-58: a user without ADMIN and WRITE can use a queue of their own', async (t) => {
  await using server = await startServer()
  await using ann = await connect(server.address, login('ann'))
  await using stranger = await connect(server.address)
  await ann.create('/jobs', '', { acl: own(Perms.CREATE | Perms.READ | Perms.DELETE) })
  for (const data of ['one', 'two']) await ann.queue('/jobs').put(data)
  const item = await ann.queue('/jobs').take()
  t.is(item.data.toString(), 'one')
  await t.throwsAsync(stranger.getData(item.paths.item), { code: 'NoAuth' })
})

test('CLIENT-58: a client that cannot copy the ACL creates nothing, unless it has recipeAcl', async (t) => {
  await using server = await startServer()
  await using ann = await connect(server.address, login('ann'))
  const anyone = (perms: number): Acl => ({ perms, id: { scheme: 'world', id: 'anyone' } })
  await using producer = await connect(server.address)
  for (const [path, perms, message] of [
    ['/closed', Perms.CREATE, /may not read that\. Grant the client READ on it, or pass recipeAcl/],
    ['/masked', Perms.CREATE | Perms.READ, /hides the password hash of ann\. Grant the client ADMIN/],
  ] as const) {
    await ann.create(path, '', { acl: [...own(Perms.ALL), anyone(perms)] })
    await t.throwsAsync(producer.queue(path).put('x'), { code: 'NoAuth', message })
    t.deepEqual((await ann.getChildren(path)).children, [])
  }
  await using informed = await connect(server.address, { recipeAcl: (await ann.getACL('/closed')).acl })
  for (const data of ['one', 'two']) await informed.queue('/closed').put(data)
  t.is((await ann.queue('/closed').take()).data.toString(), 'one')
})
