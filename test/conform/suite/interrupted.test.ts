/** An interrupted suite cleans up its znodes. */
// runner: large
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { cliPath } from '../../support/cli.js'
import { runConform } from './run-conform.js'
import { onPosix } from '../../support/skips.js'

onPosix(test)('the suite cleans up after Ctrl-C, and the next run after a killed one', async (t) => {
  const server = await startServer({ config: { maxClientCnxns: 0, tickTime: 100, maxSessionTimeout: 5000 } })
  const client = await connectClient({ port: server.port })
  const alive = setInterval(() => void client.ping(), 300)
  t.teardown(async () => {
    clearInterval(alive)
    await server.stop()
  })
  const own = async (): Promise<readonly string[]> => {
    const { result } = await client.request({ op: 'getChildren', path: '/', watch: false })
    return result?.op === 'getChildren' ? result.children.filter((name) => name.startsWith('zoospec-')) : []
  }
  /** Runs the command until it is at work, and ends it. */
  const end = async (signal: NodeJS.Signals): Promise<number | null> => {
    const child = spawn(process.execPath, [cliPath, 'conform', String(server.port)], { stdio: 'ignore' })
    const ended = once(child, 'exit') as Promise<[number | null]>
    while ((await own()).length === 0) await sleep(20)
    await sleep(200)
    child.kill(signal)
    return (await ended)[0]
  }
  t.is(await end('SIGINT'), 2)
  t.deepEqual(await own(), [])
  await end('SIGKILL')
  const [left] = await own()
  t.truthy(left)
  // Its session has to be over: five seconds at most here.
  const running = { op: 'exists', path: `/${left}/running`, watch: false } as const
  while ((await client.request(running)).err === 0) await sleep(100)
  t.is((await runConform(`${server.port}`, '--only', 'TREE-49')).code, 0)
  t.deepEqual(await own(), [])
})
