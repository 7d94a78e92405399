/** A connection that ends without a reply: the server has refused the request, or has ignored it until the session expired. */
// runner: computes
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { Client } from '../../../src/client/recording-client.js'
import { askWithin } from '../../../src/conform/suite/ask-within.js'

for (const [when, timeOut, code] of [
  ['before', 3_600_000, 'closed-without-reply'],
  ['after', 10, 'unanswered ping'],
] as const)
  test(`a connection that ends ${when} the session's timeout is reported as ${code}`, async (t) => {
    const client = new Client({ send() {}, end() {}, close() {}, pause() {}, resume() {} })
    client.response = { protocolVersion: 0, timeOut, sessionId: 1n, passwd: new Uint8Array(16) }
    const reply = askWithin(client, { op: 'ping' }, 3_600_000)
    await sleep(20)
    client.ended()
    await t.throwsAsync(reply, { code })
  })
