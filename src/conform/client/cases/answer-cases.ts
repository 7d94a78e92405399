/** Test cases of `zoospec conform client` for unexpected replies: unknown numbers, and malformed, truncated or very long frames. */
import { writeNotification } from '../../../core/wire/index.js'
import { getChildren, getData, isLost } from '../calls.js'
import { clientCases } from '../client-case.js'
import { encode } from '../io/proxy-connection.js'
import { sessionTimeout } from '../server-values.js'

const read = getData('/a')

export const answerCases = clientCases('answer-cases.ts', {
  'WIRE-15: an answer can arrive in small pieces': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    for (let isSlow = true; isSlow;) {
      const { latest } = stage
      proxy.nextOfCall('reply', () => 'hold')
      const call = stage.adapter.call(read)
      await stage.until(
        'CLIENT-66',
        'no-request',
        'the client sends the request',
        () => latest.isHolding || undefined,
      )
      const began = performance.now()
      await latest.drip()
      const answer = await stage.answer(call, 'WIRE-15')
      if (answer.type === 'result' && latest.endedAt === undefined) return
      // On a busy machine it takes so long that the client may give up the connection.
      isSlow = performance.now() - began > sessionTimeout / 2
      await stage.eventually(read, 'WIRE-15')
    }
    stage.deviates('WIRE-15', 'answer-unread', 'the client does not read the answer', ['"one"'])
  },

  'CLIENT-35: an unknown error code is an error like others': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    proxy.nextOfCall(
      'reply',
      ({
        message: {
          reply: { xid, zxid },
        },
      }) => ({ xid, zxid, err: -777 }),
    )
    await stage.ask(read, 'CLIENT-35')
    await stage.eventually(read, 'CLIENT-35')
  },

  'CLIENT-35: an event of an unknown type harms nothing': async (stage) => {
    await stage.start(await stage.proxy())
    await stage.expect(getData('/a', true), 'CLIENT-66')
    const event = { type: 77 as never, state: 3, path: '/a' }
    stage.latest.inject(
      encode((writer) => writeNotification(writer, { zxid: -1n, event })),
      'an event of type 77 for /a',
    )
    await stage.eventually(read, 'CLIENT-35')
  },

  'CLIENT-35: a frame with an impossible length ends the connection': async (stage) => {
    await stage.start(await stage.proxy())
    const { latest } = stage
    latest.inject(Buffer.from('ffffffff', 'hex'), 'a frame of length -1')
    await stage.until('CLIENT-35', 'not-closed', 'the client closes the connection', () => latest.endedAt)
    await stage.eventually(read, 'CLIENT-35')
  },

  'CLIENT-35: an answer to another request ends the connection': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    const { latest } = stage
    proxy.nextOfCall('reply', ({ message: { reply }, bytes }) => {
      latest.note(`the client gets xid ${reply.xid + 1000} instead:`)
      const other = Buffer.from(bytes)
      other.writeInt32BE(reply.xid + 1000, 4)
      return other
    })
    const call = stage.adapter.call(read)
    await stage.until('CLIENT-35', 'not-closed', 'the client closes the connection', () => latest.endedAt)
    await stage.answer(call)
    await stage.eventually(read, 'CLIENT-35')
  },

  'CLIENT-35: half an answer is none': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    const { latest } = stage
    proxy.nextOfCall('reply', ({ bytes }) => {
      // The reply to a ping would be read as the other half.
      proxy.decide = ({ connection }) => (connection === latest ? 'drop' : undefined)
      return bytes.subarray(0, bytes.length / 2)
    })
    const call = stage.adapter.call(read)
    await stage.until('CLIENT-66', 'no-request', 'the client sends the request', () => latest.garbledAt)
    latest.cut()
    await stage.answer(call)
    await stage.eventually(read, 'CLIENT-35')
    if (stage.connections.length > 2)
      stage.deviates('CLIENT-35', 'leaves-next-connection', 'the client leaves the next connection, too', [
        'that one has whole answers',
      ])
  },

  'CLIENT-66: a list of 100,000 children is read': async (stage) => {
    await stage.start(await stage.proxy())
    const other = await stage.other()
    const names = Array.from({ length: 100_000 }, (_, at) => String(at).padStart(5, '0'))
    for (let at = 0; at < names.length; at += 1000)
      await other.multi(names.slice(at, at + 1000).map((name) => ({ create: `/a/${name}` })))
    const list = getChildren('/a')
    let answer = await stage.ask(list, 'CLIENT-66')
    // On a busy machine, a client's read timeout can expire during this answer. The rule allows for a lost connection.
    if (isLost(answer)) {
      await stage.eventually(read, 'CLIENT-66')
      answer = await stage.ask(list, 'CLIENT-66')
    }
    stage.expectResult(list, answer, 'CLIENT-66')
  },
})
