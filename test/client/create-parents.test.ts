/** `create` with `parents`: what is missing above a znode is created first. */
import { dirname } from 'node:path/posix'
import test from 'ava'
import { openAcl, type Request, type Result } from '../../spec/vocabulary/index.js'
import { withParents } from '../../src/client/create-parents.js'
import { connect, Perms, ZooKeeperError } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'

const parents = true

test('create makes the missing parents, which are persistent', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await t.throwsAsync(client.create('/a/b/c', 'x'), { code: 'NoNode' })
  t.is((await client.create('/a/b/c', 'x', { parents, ephemeral: true })).path, '/a/b/c')
  t.is((await client.exists('/a/b'))?.ephemeralOwner, 0n)
  t.is((await client.getData('/a/b')).data.length, 0)
  t.is((await client.create('/q/', '', { parents, sequential: true })).path, '/q/0000000000')
  await client.create('/top', '', { parents })
  await t.throwsAsync(client.create('/a/b', '', { parents }), { code: 'NodeExists' })
  await t.throwsAsync(client.create('/a/b/c/d/e', '', { parents }), {
    message: 'create /a/b/c/d: NoChildrenForEphemerals',
  })
  t.is((await client.create('/a/no', '', { parents: false })).path, '/a/no')
})

test('create makes missing parents below a chroot, and the chroot itself', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await client.create('/app')
  await using below = await connect(`${server.address}/app`)
  t.is((await below.create('/a/b', '', { parents })).path, '/a/b')
  t.is((await below.at('/new/one').create('/c/d', '', { parents })).path, '/c/d')
  t.truthy(await client.exists('/app/a/b'))
  t.truthy(await client.exists('/app/new/one/c/d'))
})

test('missing parents get the acl of the znode, and nothing is asked of those above', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address, {
    auth: [{ scheme: 'digest', credentials: 'ann:secret' }],
  })
  const acl = [{ perms: Perms.ALL, id: { scheme: 'auth', id: '' } }]
  await client.create('/mine', '', { acl })
  await client.setACL('/', [{ perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } }])
  await client.create('/mine/a/b', '', { acl, parents })
  t.like((await client.getACL('/mine/a')).acl, [{ perms: Perms.ALL, id: { scheme: 'digest' } }])
  await t.throwsAsync(client.create('/other/a', '', { parents }), { message: 'create /other: NoAuth' })
  const readable = [{ perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } }]
  await t.throwsAsync(client.create('/mine/c/d', '', { acl: readable, parents }), {
    message: /create \/mine\/c\/d: BadArguments; missing parents get the same acl/,
  })
  t.is(await client.exists('/mine/c'), null)
  t.is((await client.create('/mine/c', '', { acl: readable, parents })).path, '/mine/c')
})

test('recipes create their folders where the client may, and ask for no right further up', async (t) => {
  await using server = await startServer()
  const auth = [{ scheme: 'digest', credentials: 'ann:secret' }]
  await using client = await connect(server.address, { auth })
  await client.create('/mine', '')
  await client.setACL('/', [{ perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } }])
  await (await client.lock('/mine/lock')).release()
  await client.counter('/mine/counts/deep/hits').add()
  await (await client.join('/mine/groups/mail', 'me')).leave()
  t.deepEqual((await client.getChildren('/mine')).children, ['counts', 'groups', 'lock'])
  await t.throwsAsync(client.lock('/other/lock'), { message: 'create /other: NoAuth' })
  const below = client.at('/absent')
  for (const path of ['/lock', '/deep/lock'])
    await t.throwsAsync(below.lock(path), { message: /^getACL \/: NoNode$/ })
})

test('create finds its way while others create and delete the same parents', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using other = await connect(server.address)
  let isDone = false
  const deletes = (async () => {
    while (!isDone) await other.delete('/a/b').catch(() => other.delete('/a').catch(() => {}))
  })()
  for (let round = 0; round < 20; round++) {
    const paths = [`/a/b/${round}`, `/a/b/${round}-too`]
    await Promise.all(paths.map((path) => client.create(path, '', { parents })))
    await Promise.all(paths.map((path) => client.delete(path)))
  }
  isDone = true
  await deletes
  t.pass()
})

test('a lost answer about a parent is no obstacle', async (t) => {
  const znodes = new Set(['/'])
  let isLost = false
  const ask = (request: Request): Promise<Result> => {
    const { path } = request as { readonly path: string }
    const fail = (code: 'NoNode' | 'NodeExists') =>
      Promise.reject(new ZooKeeperError(code, 'create', { path }))
    if (!znodes.has(dirname(path))) return fail('NoNode')
    if (znodes.has(path)) return fail('NodeExists')
    isLost = !isLost
    // Every second creation takes effect, and every first one doesn't: its answer is lost all the same.
    if (path !== '/a' || !isLost) znodes.add(path)
    if (path === '/a/b/c') return Promise.resolve({ op: 'create', path })
    return Promise.reject(new ZooKeeperError('ConnectionLoss', 'create', { path, effect: 'unknown' }))
  }
  const creation = { op: 'create2', path: '/a/b/c', data: new Uint8Array(), acl: openAcl, flags: 0 } as const
  await withParents(ask, creation, '/a/b/c', () => ask(creation))
  t.deepEqual([...znodes], ['/', '/a', '/a/b', '/a/b/c'])
})

test('a part of multi has no parents', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await t.throwsAsync(client.multi([{ create: '/a/b', options: { parents } as never }]), {
    message: /there is no option parents/,
  })
})
