/** Cases of answers that a client can't expect: unknown numbers, wrong bytes, halves, and very long ones. */
import { JuteWriter, writeNotification, writeReply } from '../../../core/wire/index.js'
import { clientCases } from '../client-case.js'
import type { ClientStage } from '../client-stage.js'
import { sessionTimeout } from '../io/front-door.js'

const read = { op: 'getData', path: '/a', watch: false } as const

/** After whatever has happened, the client works. */
async function expectWork(stage: ClientStage): Promise<void> {
  const data = await stage.eventually(read, 'CLIENT-35')
  if (data !== 'one') stage.deviates('CLIENT-35', `getData returns ${JSON.stringify(data)}`, ['"one"'])
}

export const answerCases = clientCases('answer-cases.ts', {
  'WIRE-15: an answer can arrive in small pieces': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    for (let isSlow = true; isSlow;) {
      const { latest } = stage
      door.next('reply', () => 'hold')
      const call = stage.adapter.call(read)
      await stage.until('CLIENT-66', 'the client sends the request', () => latest.isHolding || undefined)
      const began = performance.now()
      await latest.drip()
      const answer = await stage.answer(call, 'WIRE-15')
      if (answer.type === 'result' && answer.result === 'one' && latest.endedAt === undefined) return
      // On a busy machine it takes so long that the client may give up the connection.
      isSlow = performance.now() - began > sessionTimeout / 2
      await stage.eventually(read, 'WIRE-15')
    }
    stage.deviates('WIRE-15', 'the client does not read the answer', ['"one"'])
  },

  'CLIENT-35: an unknown error code is an error like others': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    door.next('reply', ({ reply: { xid, zxid } }) => {
      const writer = new JuteWriter()
      writeReply(writer, { xid, zxid, err: -777 })
      return writer.take()
    })
    const answer = await stage.ask(read, 'CLIENT-35')
    if (answer.type === 'result') stage.deviates('CLIENT-35', 'the call succeeds', ['an error'])
    await expectWork(stage)
  },

  'CLIENT-35: an event of an unknown type harms nothing': async (stage) => {
    await stage.start(await stage.door())
    await stage.expect({ ...read, watch: true }, 'CLIENT-66')
    const writer = new JuteWriter()
    writeNotification(writer, { zxid: -1n, event: { type: 77 as never, state: 3, path: '/a' } })
    stage.latest.inject(writer.take(), 'an event of type 77 for /a')
    await expectWork(stage)
  },

  'CLIENT-35: a frame with an impossible length ends the connection': async (stage) => {
    await stage.start(await stage.door())
    const { latest } = stage
    latest.inject(Buffer.from('ffffffff', 'hex'), 'a frame of length -1')
    await stage.until('CLIENT-35', 'the client closes the connection', () => latest.endedAt)
    await expectWork(stage)
  },

  'CLIENT-35: an answer to another request ends the connection': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    const { latest } = stage
    door.next('reply', ({ reply }, frame) => {
      latest.note(`the client gets xid ${reply.xid + 1000} instead:`)
      const other = Buffer.from(frame)
      other.writeInt32BE(reply.xid + 1000, 4)
      return other
    })
    const call = stage.adapter.call(read)
    await stage.until('CLIENT-35', 'the client closes the connection', () => latest.endedAt)
    await stage.answer(call)
    await expectWork(stage)
  },

  'CLIENT-35: half an answer is none': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    const { latest } = stage
    door.next('reply', (_, frame) => frame.subarray(0, frame.length / 2))
    const call = stage.adapter.call(read)
    await stage.until(
      'CLIENT-66',
      'the client sends the request',
      () => stage.seen('reply', latest).at(-1)?.isReplaced || undefined,
    )
    latest.cut()
    await stage.answer(call)
    await expectWork(stage)
    if (stage.connections.length > 2)
      stage.deviates('CLIENT-35', 'the client leaves the next connection, too', [
        'that one has whole answers',
      ])
  },

  'CLIENT-66: a list of 100,000 children is read': async (stage) => {
    await stage.start(await stage.door())
    const other = await stage.other()
    const names = Array.from({ length: 100_000 }, (_, at) => String(at).padStart(5, '0'))
    for (let at = 0; at < names.length; at += 1000)
      await other.multi(names.slice(at, at + 1000).map((name) => ({ create: `/a/${name}` })))
    const children = await stage.expect({ op: 'getChildren', path: '/a', watch: false }, 'CLIENT-66')
    const found = Array.isArray(children) ? children.length : 0
    if (found !== names.length)
      stage.deviates('CLIENT-66', `the result has ${found} names`, [String(names.length)])
  },
})
