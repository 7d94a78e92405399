/** CLIENT-36: locks whose `create` loses its answer. The client moves to another follower before the znode is committed. */
import { resolve } from 'node:path'
import test from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { startTcpProxy } from '../../src/conform/io/tcp-proxy.js'
import { apacheCommand, isApacheInstalled } from './apache.js'
import { HeldWrites } from './held-writes.js'
import { curatorCommand, python, run } from './stock.js'
import { ifInstalled } from '../support/skips.js'

const host = '127.0.0.1'
const onlooker = { passed: () => {}, closed: () => {}, unreached: () => {} }

/** Starts `acquire`, and returns the number of znodes that it has made in the folder. */
async function znodesOf(
  writes: HeldWrites,
  folder: string,
  acquire: (address: string) => Promise<unknown>,
): Promise<number> {
  await using other = await connect(`${host}:${writes.port(writes.second)}`)
  await other.create(folder)
  const through = (server: number, port = 0) =>
    startTcpProxy({ host, port }, { host, port: writes.port(server) }, onlooker)
  const before = await through(writes.first)
  writes.hold(folder)
  const acquired = acquire(`${host}:${before.port}`)
  await writes.untilHeld()
  const asked = writes.untilSecondAsks()
  await before.close()
  const after = await through(writes.second, before.port)
  await asked
  writes.release()
  await other.sync()
  const { children } = await other.getChildren(folder)
  await acquired
  await after.close()
  return children.length
}

let writes: HeldWrites
test.before(async () => {
  if (isApacheInstalled) writes = await HeldWrites.start(apacheCommand())
})
test.after.always(() => writes?.stop())

const stock = {
  kazoo: python === undefined ? undefined : [python, resolve('test/interop/kazoo_lone_lock.py')],
  Curator:
    curatorCommand === undefined
      ? undefined
      : [...curatorCommand, resolve('test/interop/CuratorLoneLock.java')],
}

for (const [name, command] of Object.entries(stock)) {
  const withClient = ifInstalled(isApacheInstalled && command !== undefined, 'zookeeper', test.serial)
  withClient(`CLIENT-36: ${name} creates a second znode, because it looks without a sync`, async (t) => {
    const [program, ...args] = command!
    const acquire = (address: string) => run(program!, [...args, address, `/${name}`])
    t.is(await znodesOf(writes, `/${name}`, acquire), 2)
  })
}

const ours = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)
ours('CLIENT-36, LOCK-11: zoospec’s client has one znode in a lock’s folder', async (t) => {
  const acquire = async (address: string) => {
    await using client = await connect(address)
    await client.lock('/ours')
  }
  t.is(await znodesOf(writes, '/ours', acquire), 1)
})
