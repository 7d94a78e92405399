/** The admin server's HTTP, where a command takes longer than a connection may be silent. */
import { createServer, get } from 'node:http'
import { setTimeout as pause } from 'node:timers/promises'
import test from 'ava'
import { listenerFor } from '../../../src/server/io/admin/http-messages.js'
import { LongAnswers } from '../../../src/server/io/admin/long-answers.js'
import { listenFor } from '../../support/sockets.js'

test('a command that takes long keeps its connection, and shows clients that prefer it that the server works', async (t) => {
  const idle = 300
  const answer = async () => {
    await pause(3 * idle)
    return { status: 200, type: 'text/plain', body: 'done' }
  }
  const listener = listenerFor(
    answer,
    null,
    (error) => t.fail(String(error)),
    new LongAnswers(1000, () => {}),
  )
  const server = createServer((request, response) => {
    request.socket.setTimeout(idle)
    listener(request, response)
  })
  const port = await listenFor(t, server)
  const ask = async (headers: Record<string, string>) => {
    let signs = 0
    const text = await new Promise((resolve, reject) => {
      const request = get({ port, host: '127.0.0.1', agent: false, headers }, (response) => {
        response.toArray().then((chunks) => resolve(chunks.join('')), reject)
      })
      request.on('information', () => signs++)
      request.on('error', reject)
    })
    return { text, signs }
  }
  const [plain, shown] = await Promise.all([ask({}), ask({ prefer: 'processing' })])
  t.deepEqual(plain, { text: 'done', signs: 0 })
  t.is(shown.text, 'done')
  t.true(shown.signs >= 3)
})
