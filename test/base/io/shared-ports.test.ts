/** macOS and Windows let a listener on 127.0.0.1 share the port of a listener on all addresses, such as Docker's. */
// runner: alone
import { once } from 'node:events'
import { createServer, Server } from 'node:net'
import test from 'ava'
import { freePort, isFree } from '../../../src/base/io/free-ports.js'
import { listenOn, portOf } from '../../../src/base/io/listening.js'

const other = createServer((socket) => socket.destroy()).unref()
await once(other.listen(0, '127.0.0.1'), 'listening')
const [taken, free] = [portOf(other), await freePort()]

// From here on, the system refuses no port.
Object.defineProperty(process, 'platform', { value: 'darwin' })
Object.assign(Server.prototype, { listen: (_: object, done: () => void) => done() })

test('a port on which another program answers is not free, even if the system would share it', async (t) => {
  t.deepEqual([await isFree(taken), await isFree(free)], [false, true])
})

test('a server refuses to take the connections of another program', async (t) => {
  for (const host of ['127.0.0.1', null]) {
    await t.throwsAsync(listenOn({ host, port: taken }, createServer), { code: 'EADDRINUSE' })
    await t.notThrowsAsync(listenOn({ host, port: free }, createServer))
  }
})
