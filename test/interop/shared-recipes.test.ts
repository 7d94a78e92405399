/** zoospec's client shares a lock for readers, a semaphore and a counter with Curator. */
import { spawn } from 'node:child_process'
import { resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import test from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { curatorCommand } from './stock.js'
import { ifInstalled } from '../support/skips.js'

const withCurator = ifInstalled(curatorCommand !== undefined, 'Curator', test)

withCurator(
  'LOCK-15, SEMAPHORE-11, COUNTER-10: Curator respects what zoospec’s client holds, and adds to its counter',
  async (t) => {
    t.timeout(60_000)
    await using server = await startServer()
    await using client = await connect(server.address)
    await client.readLock('/book')
    await client.semaphore('/downloads', 2)
    await client.counter('/hits').add(37)
    const [program, ...args] = [
      ...curatorCommand!,
      resolve('test/interop/CuratorRecipes.java'),
      server.address,
    ]
    const child = spawn(program!, args, { stdio: ['pipe', 'pipe', 'ignore'] })
    const printed: string[] = []
    for await (const chunk of child.stdout) {
      printed.push(...String(chunk).trim().split('\n'))
      if (printed.length === 5) break
    }
    t.deepEqual(printed, [
      'reads beside a reader: true',
      'writes beside a reader: false',
      'has a lease: true',
      'has another: false',
      'adds to a counter: 42',
    ])
    t.is(await client.counter('/hits').add(), 43n)
    // While Curator has a lease, there is none left.
    await t.throwsAsync(client.semaphore('/downloads', 2, { signal: AbortSignal.timeout(300) }), {
      any: true,
    })
    child.stdin.end()
    await text(child.stdout).catch(() => '')
    const lease = await client.semaphore('/downloads', 2)
    t.true(lease.isHeld)
  },
)
