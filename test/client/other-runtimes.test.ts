/** The client and the embedded server work where the globals differ from Node's. These tests imitate the differences. */
// runner: large, needs bundles
import test from 'ava'
import { runNode } from '../support/cli.js'

const differences = {
  'Bun, whose clock is no method of a prototype': `const now = performance.now.bind(performance)
    Object.defineProperty(Object.setPrototypeOf(performance, {}), 'now', { value: now })`,
  'jsdom, which has a Uint8Array of its own': `Uint8Array = require('node:vm').runInNewContext('Uint8Array')`,
  'jsdom, whose timers are numbers': `const { setTimeout: once, setInterval: repeat } = globalThis
    setTimeout = (...given) => Number(once(...given))
    setInterval = (...given) => Number(repeat(...given))`,
  'Jest with jsdom, which has no TextDecoder': 'delete globalThis.TextEncoder, delete globalThis.TextDecoder',
}

for (const [runtime, difference] of Object.entries(differences))
  test(`a Buffer survives a restart under ${runtime}`, (t) => {
    const program = `${difference}
      const { connect } = require('./dist/src/client/io/connect.cjs')
      require('./dist/src/server/io/embedded-server.cjs').startServer().then(async (server) => {
        const client = await connect(server.address)
        await client.create('/a', Buffer.from('kept'))
        await server.kill()
        await server.start()
        console.log(String((await client.getData('/a')).data))
        await client.close()
        await server.stop()
      })`
    const { stdout, stderr } = runNode(['-e', program])
    t.is(stdout, 'kept\n', stderr)
  })
