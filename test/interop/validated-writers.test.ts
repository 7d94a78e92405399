/** The writers' oracle notices lost, additional and reordered writes. */
import test from 'ava'
import { connectClient } from '../../src/client/io/client-socket.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { create } from '../support/requests.js'
import { ValidatedWriters } from './validated-writers.js'

const portOf = (address: string): number => Number(address.split(':')[1])

test('an acknowledged write that is missing, and one that came too late, are reported', async (t) => {
  await using server = await startServer()
  await using other = await startServer()
  const [port, second] = [portOf(server.address), portOf(other.address)]
  const writers = new ValidatedWriters(() => [port], 1)
  while (writers.acknowledged.length < 3) await new Promise((resolve) => setTimeout(resolve, 10))
  await writers.stop()
  t.deepEqual(await writers.validate([port]), [])
  t.regex((await writers.validate([port, second])).join(), /lacks \d+ acknowledged writes/)
  const client = await connectClient({ port })
  const { path } = writers.acknowledged[0]!
  await client.request({ op: 'delete', path, version: -1 })
  t.regex((await writers.validate([port])).join(), /lacks 1 acknowledged writes/)
  await client.request(create(path))
  await client.close()
  t.regex((await writers.validate([port])).join(), /was sent after the answer to a later write/)
})
