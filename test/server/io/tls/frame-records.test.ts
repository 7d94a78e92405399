/** Which replies share a TLS record. Node passes on a record at a time, so each chunk that a client gets is one. */
import { connect } from 'node:tls'
import test, { type ExecutionContext } from 'ava'
import { Client } from '../../../../src/client/recording-client.js'
import { create, run } from '../../keys/keyed-server.js'
import { ann, clientWith, secured } from '../../../support/secured-server.js'

/** A client by TLS, and the records that it has received. */
async function secureClient(t: ExecutionContext): Promise<{ client: Client; records: Buffer[] }> {
  const { server } = await run(t, [...secured])
  const socket = connect({ ...clientWith(ann), port: server.securePort, host: '127.0.0.1' })
  const records: Buffer[] = []
  const client = new Client({
    send: (bytes) => void socket.write(bytes),
    end: () => void socket.end(),
    close: () => void socket.destroy(),
    pause: () => void socket.pause(),
    resume: () => void socket.resume(),
  })
  socket.on('data', (bytes: Buffer) => {
    records.push(bytes)
    client.received(bytes)
  })
  socket.on('close', () => client.ended())
  t.teardown(() => socket.destroy())
  await client.greet()
  records.length = 0
  return { client, records }
}

const isOneFrame = (record: Buffer): boolean => record.readInt32BE(0) + 4 === record.length

test('TLS-15: an event and the reply to the write that has caused it are in records of their own', async (t) => {
  const { client, records } = await secureClient(t)
  await client.request({ op: 'exists', path: '/a', watch: true })
  await client.request(create('/a'))
  t.is(records.length, 3)
  t.true(records.every(isOneFrame))
})

test('TLS-15: the last of many simultaneous replies has a record of its own', async (t) => {
  const { client, records } = await secureClient(t)
  const replies = Array.from({ length: 500 }, () => client.request({ op: 'exists', path: '/', watch: false }))
  await Promise.all(replies)
  t.true(records.length < replies.length)
  t.true(isOneFrame(records.at(-1)!))
})

test('an answer longer than a TLS record arrives whole', async (t) => {
  const { client } = await secureClient(t)
  const data = Buffer.alloc(300_000, 'x')
  await client.request({ op: 'setData', path: '/zookeeper', data, version: -1 })
  const { result } = await client.request({ op: 'getData', path: '/zookeeper', watch: false })
  t.deepEqual(result?.op === 'getData' && result.data, data)
})
