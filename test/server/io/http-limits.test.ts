/** HTTP clients that pipeline requests, or don't read their answers. */
import { createServer, type ServerResponse } from 'node:http'
import { connect, type Socket } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import { chunkLength } from '../../../src/base/collections/lazily.js'
import { LongAnswers } from '../../../src/server/io/admin/long-answers.js'
import { oneAtATime } from '../../../src/server/io/admin/one-at-a-time.js'
import { ask } from '../../support/admin.js'
import { listenFor } from '../../support/sockets.js'
import { waitFor } from '../../support/until.js'
import { maxListings, maxPipelined } from '../../../src/server/limits.js'

const request = 'GET / HTTP/1.1\r\nHost: localhost\r\n\r\n'
const chunk = 'x'.repeat(chunkLength)

function sendWithoutReading(t: ExecutionContext, port: number, count: number): Socket {
  const socket = connect(port, '127.0.0.1').on('error', () => {})
  socket.write(request.repeat(count))
  t.teardown(() => void socket.destroy())
  return socket
}

test('WIRE-84: a pipelined request waits for the answer before it, and too many end the connection', async (t) => {
  const begun: ServerResponse[] = []
  const reasons: string[] = []
  const server = createServer(
    oneAtATime(
      (_, response) => begun.push(response),
      (_, reason) => reasons.push(reason),
    ),
  )
  let arrived = 0
  server.on('request', () => arrived++)
  const socket = sendWithoutReading(t, await listenFor(t, server), 1 + maxPipelined)
  await waitFor(() => arrived === 1 + maxPipelined)
  t.is(begun.length, 1)
  begun[0]!.end()
  await waitFor(() => begun.length === 2)
  socket.write(request)
  await waitFor(() => arrived === 2 + maxPipelined)
  t.deepEqual(reasons, [])
  socket.resume().write(request.repeat(2))
  await waitFor(() => socket.destroyed)
  t.deepEqual(reasons, ['more than 32 pipelined requests wait for their answers'])
})

test('WIRE-84: long answers are computed as they are read, and a stalled reader gives way to one that waits', async (t) => {
  const reasons: string[] = []
  const answers = new LongAnswers(50, (_, reason) => reasons.push(reason))
  let [begun, finished] = [0, 0]
  function* huge(): Generator<string> {
    begun++
    for (let at = 0; at < 2000; at++) yield chunk
    finished++
  }
  const server = createServer(
    ({ url }, response) => void answers.send(response, url === '/' ? huge() : [chunk, 'end']),
  )
  const port = await listenFor(t, server)
  for (let at = 0; at < maxListings; at++) sendWithoutReading(t, port, 1)
  await waitFor(() => begun === maxListings)
  t.deepEqual(reasons, [])
  t.true((await ask(port, '/polite')).text === `${chunk}end`)
  t.regex(reasons[0]!, /has not read its answer for 50 ms/)
  t.is(finished, 0)
})
