/** zoospec's client takes turns with kazoo and with Curator at one lock. */
import { resolve } from 'node:path'
import test from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { curatorCommand, python, run } from './stock.js'
import { ifInstalled, skipMissing } from '../support/skips.js'

const turns = 20

/** Programs that add to `/sum` under the lock: server and turns are added to their arguments. */
type Program = (...args: readonly string[]) => readonly string[]
const kazoo: Program | undefined =
  python === undefined
    ? undefined
    : (...args) => [python!, resolve('test/interop/kazoo_shared_lock.py'), ...args]
const curator: Program | undefined =
  curatorCommand === undefined
    ? undefined
    : (...args) => [...curatorCommand!, resolve('test/interop/CuratorSharedLock.java'), ...args]
const others: Readonly<Record<string, readonly (Program | undefined)[]>> = {
  kazoo: [kazoo, kazoo],
  Curator: [curator, curator],
  // As docs/client.md tells users of kazoo.
  'both Curator and kazoo': [curator, kazoo && ((...args) => kazoo(...args, '-lock-'))],
}

for (const [name, programs] of Object.entries(others))
  if (programs.includes(undefined)) skipMissing(`a lock shared with ${name}`, 'Curator, kazoo')
  else
    test(`LOCK-12: no addition under a lock shared with ${name} gets lost`, async (t) => {
      await using server = await startServer()
      await using client = await connect(server.address)
      await client.create('/sum', '0')
      const first = await client.lock('/shared')
      let running = programs.length
      const processes = programs.map((programWith) => {
        const [program, ...args] = programWith!(server.address, String(turns))
        return run(program!, args).finally(() => running--)
      })
      // They begin together, however long each takes to start.
      for await (const contenders of client.watchChildren('/shared'))
        if (contenders!.length > programs.length || running < programs.length) break
      await first.release()
      let added = 0
      for (; running > 0; added++) {
        const lock = await client.lock('/shared')
        const { data } = await client.getData('/sum')
        await client.setData('/sum', String(Number(data) + 1))
        await lock.release()
      }
      for (const { code, output } of await Promise.all(processes)) t.is(code, 0, output)
      t.is((await client.getData('/sum')).data.toString(), String(2 * turns + added))
    })

const withKazoo = ifInstalled(python !== undefined, 'kazoo', test)
withKazoo('a Lock of kazoo can be used again if its folder is no container', async (t) => {
  await using server = await startServer({ config: { 'znode.container.checkIntervalMs': 50 } })
  await using client = await connect(server.address)
  await client.create('/container', '', { container: true })
  await client.create('/folder')
  const program = resolve('test/interop/kazoo_lock_again.py')
  const { output } = await run(python!, [program, server.address, '/container', '/folder'])
  t.is(output, '/container NoNodeError\n/folder True\n')
  // The client's own recipes make the folder again.
  await (await client.lock('/container')).release()
  t.not(await client.exists('/container'), null)
})
