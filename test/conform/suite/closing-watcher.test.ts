/** Which notifications the suite accepts between the reply to `closeSession` and the end of the connection. */
import type { Socket } from 'node:net'
import test from 'ava'
import { parseProgram } from '../../../src/conform/suite/case-file.js'
import { withTarget } from '../../support/with-target.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { eachFrame, framed, Relay } from '../../support/relay.js'

const [program] = parseProgram('a: addWatch /x\na: create /x\na: closeSession', 'own.txt')
const xidOfClose = 3

test('SESSION-62: only a later write may be notified after the reply to closeSession', async (t) => {
  const server = await startServer({ config: { release: '3.9' } })
  t.teardown(() => server.stop())
  let distance: bigint | undefined
  /** Repeats the connection's notification, with a zxid at some distance from that of the close. */
  const answersTo = (client: Socket) => {
    let notification: Buffer | undefined
    const forward = (frame: Buffer) => {
      client.write(framed(frame))
      if (frame.readInt32BE(0) === -1) notification = Buffer.from(frame)
      if (frame.readInt32BE(0) !== xidOfClose || notification === undefined || distance === undefined) return
      notification.writeBigInt64BE(frame.readBigInt64BE(4) + distance, 4)
      client.write(framed(notification))
    }
    return eachFrame(forward, () => {}, Infinity)
  }
  const relay = await Relay.to(server.port, { answersTo, onServerClose: (client) => void client.end() })
  t.teardown(() => relay.close())
  await withTarget(
    { host: '127.0.0.1', port: relay.port },
    { cases: [program!], replyTimeout: 60_000 },
    async ({ run }) => {
      distance = 1n
      t.is((await run(program!)).outcome, 'passed')
      distance = 0n
      t.is((await run(program!)).deviation?.rule, 'SERVICE-47')
    },
  )
})
