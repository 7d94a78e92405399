/** The client's access control lists: who may do what with a znode that exists already. */
import test from 'ava'
import { connect, ZooKeeperError } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'

const mine = [{ perms: 31, id: { scheme: 'auth', id: '' } }]
const auth = [{ scheme: 'digest', credentials: 'ann:secret' }]
/** `ann:` and the hash of her password. */
const ann = 'ann:7RJfAeIvrl4zdj6sS2fXrQHDvHM='

test('a client reads and changes the list of a znode, if the list has the expected version', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address, { auth })
  await client.create('/app')
  const below = client.at('/app')
  await below.create('/a')
  const { acl, stat } = await below.getACL('/a')
  t.deepEqual(acl, [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }])
  t.is(stat.aversion, 0)
  t.is((await below.setACL('/a', mine, { version: 0 })).aversion, 1)
  t.deepEqual((await client.getACL('/app/a')).acl, [{ perms: 31, id: { scheme: 'digest', id: ann } }])
  const { code, message } = await t.throwsAsync(below.setACL('/a', acl, { version: 0 }), {
    instanceOf: ZooKeeperError,
  })
  t.deepEqual([code, message], ['BadVersion', 'setACL /a: BadVersion'])
  t.is((await below.setACL('/a', acl)).aversion, 2)
  await t.throwsAsync(client.getACL('/nothing'), { message: 'getACL /nothing: NoNode' })
})

test('a client without the permission can neither change a list nor see a hash in it', async (t) => {
  await using server = await startServer()
  await using owner = await connect(server.address, { auth })
  await using other = await connect(server.address)
  const readable = { perms: 1, id: { scheme: 'world', id: 'anyone' } }
  await owner.create('/a')
  await owner.setACL('/a', [...mine, readable])
  t.deepEqual(
    (await other.getACL('/a')).acl.map(({ id }) => id.id),
    ['ann:x', 'anyone'],
  )
  await t.throwsAsync(other.setACL('/a', [readable]), { message: 'setACL /a: NoAuth' })
})

test('CLIENT-33: a change of a list whose answer is lost fails, and reading the list is repeated', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const change = client.setACL('/', mine)
  const read = client.getACL('/')
  await server.kill()
  t.like(await t.throwsAsync(change, { instanceOf: ZooKeeperError }), {
    code: 'ConnectionLoss',
    effect: 'unknown',
  })
  await server.start()
  t.is((await read).acl.length, 1)
})

test('an invalid ACL is refused before it is sent, as is one within multi', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const lists: readonly unknown[] = [
    undefined,
    'world:anyone:r',
    [null],
    [{ perms: 'r', id: { scheme: 'world', id: 'anyone' } }],
    [{ perms: 1, id: { scheme: 'auth' } }],
  ]
  for (const list of lists)
    await t.throwsAsync(client.setACL('/', list as never), {
      message: /^setACL \/: BadArguments; an acl is a list, such as/,
    })
  await t.throwsAsync(client.setACL('/', []), { message: 'setACL /: InvalidACL' })
  await t.throwsAsync(client.setACL('/', mine, { aversion: 1 } as never), { message: /no option aversion/ })
  await t.throwsAsync(client.multi([{ setACL: '/', acl: mine } as never]), {
    message: 'multi: BadArguments; each part is a create, setData, delete or check, not setACL',
  })
})
