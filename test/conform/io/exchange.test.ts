/** Raw exchanges with a server whose frames are invalid. */
import { createServer } from 'node:net'
import test from 'ava'
import { exchange } from '../../../src/conform/io/exchange.js'
import { listenFor } from '../../support/sockets.js'

test('a negative length starts no frame', async (t) => {
  for (const hex of ['ffffffff', 'fffffffc']) {
    const rest = Buffer.from(hex, 'hex')
    const port = await listenFor(
      t,
      createServer((socket) => socket.end(rest)),
    )
    t.deepEqual(await exchange({ port }, [], 1), { frames: [], rest, closed: true })
  }
})
