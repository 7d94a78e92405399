/** Long answers to four-letter words arrive completely, however slowly they are read. */
import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { connectClient } from '../../src/client/io/client-socket.js'
import { start } from '../support/data-directory.js'
import { temporaryFolder } from '../support/folders.js'

/** Sends a word, and reads nothing for a while. */
async function askSlowly(port: number, word: string, pause: number): Promise<Buffer> {
  const socket = connect({ port, host: '127.0.0.1' })
  socket.write(word)
  await sleep(pause)
  const chunks: Buffer[] = []
  for await (const chunk of socket) chunks.push(chunk as Buffer)
  return Buffer.concat(chunks)
}

test('WIRE-17: wchp and wchc of 12 MB arrive completely, also for slow readers', async (t) => {
  // The client doesn't ping, and its watches would end with its session.
  const timeOut = 600_000
  const server = await start(temporaryFolder(t), { fourLetterWords: ['*'], maxSessionTimeout: timeOut })
  t.teardown(() => server.kill())
  const client = await connectClient({ port: server.port, timeOut })
  const count = 24
  const length = 500_000
  for (let i = 0; i < count; i++) {
    const path = `/${String(i).padStart(length - 1, 'x')}`
    await client.request({ op: 'exists', path, watch: true })
  }
  const answers = await Promise.all([
    askSlowly(server.port, 'wchp', 0),
    askSlowly(server.port, 'wchp', 1300),
    askSlowly(server.port, 'wchc', 1300),
  ])
  for (const answer of answers) {
    t.true(answer.length > count * length, `${answer.length}`)
    t.is(answer.toString().match(/x\d+\n/g)?.length, count)
  }
  client.destroy()
})
