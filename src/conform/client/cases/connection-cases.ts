/** Cases of connections: which server the client tries, and when it gives one up. */
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { JuteWriter, writeConnectRequest } from '../../../core/wire/index.js'
import { clientCases } from '../client-case.js'
import { sessionTimeout } from '../io/front-door.js'

const read = { op: 'getData', path: '/a', watch: false } as const

export const connectionCases = clientCases('connection-cases.ts', {
  'CLIENT-10: if a server refuses connections, the next one is tried': async (stage) => {
    const server = await stage.server()
    const doors = [await stage.door(true, server), await stage.door(true, server)]
    await stage.start(...doors)
    const { door } = stage.latest
    door.refuse()
    door.cut()
    await stage.eventually(read, 'CLIENT-10')
    const open = stage.connections.filter(({ endedAt }) => endedAt === undefined)
    if (open.length > 1) stage.deviates('CLIENT-10', `the client has ${open.length} connections`, ['one'])
  },

  'CLIENT-11: a server that does not answer the handshake is given up': async (stage) => {
    const door = await stage.door()
    door.next('connect', () => 'drop')
    stage.launch(door)
    // Without a welcome it has only the timeout that it asks for, which some libraries don't let the adapter choose.
    const { timeOut } = await stage.nextHandshake('CLIENT-66', 0)
    await stage.nextHandshake('CLIENT-11', 1, Math.max(timeOut, sessionTimeout) + sessionTimeout)
    await stage.expect({ op: 'exists', path: '/a', watch: false }, 'CLIENT-66')
  },

  'CLIENT-12: a client that no server accepts waits between its attempts': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    const before = stage.connections.length
    door.decide = () => 'cut'
    door.cut()
    await stage.pause(2000)
    door.decide = () => undefined
    const attempts = stage.connections.length - before
    if (attempts > 40)
      stage.deviates('CLIENT-12', `${attempts} attempts in 2 s`, ['random waits of up to a second'])
    // The session may have ended: a client can wait for longer than the rule says.
    await stage.eventually(read, 'CLIENT-66', [ErrorCode.ConnectionLoss, ErrorCode.SessionExpired])
  },

  'CLIENT-10, CLIENT-13, CLIENT-16: a server that is behind is left, and the session continues elsewhere':
    async (stage) => {
      const [current, behind] = [await stage.door(), await stage.door(false)]
      await stage.start(current, behind)
      const { sessionId } = stage.welcomes[0]!
      await behind.open()
      current.refuse()
      current.cut()
      const meets = () => stage.seen('connect').find(({ connection }) => connection.door === behind)
      const { message, connection } = await stage.until(
        'CLIENT-10',
        'the client tries the other server',
        meets,
      )
      if (message.request.lastZxidSeen === 0n)
        stage.deviates('CLIENT-13', 'the handshake has lastZxidSeen 0x0', [
          'the zxid that the client has seen',
        ])
      await stage.until('CLIENT-66', 'the connection ends', () => connection.endedAt)
      await current.open()
      await stage.eventually(read, 'CLIENT-10')
      const last = stage.welcomes.at(-1)!.sessionId
      if (last !== sessionId)
        stage.deviates('CLIENT-16', `the client has given up its session for ${formatHex(last)}`, [
          `session ${formatHex(sessionId)}, which still exists`,
        ])
    },

  'CLIENT-15: another session than the one that was asked for is reported as the end of that': async (
    stage,
  ) => {
    const door = await stage.door()
    await stage.start(door)
    door.next('connect', ({ request }, _, connection) => {
      connection.note('the server is asked for a new session instead:')
      const writer = new JuteWriter()
      writeConnectRequest(writer, { ...request, sessionId: 0n, passwd: new Uint8Array(16) })
      return writer.take()
    })
    door.cut()
    await stage.until('CLIENT-66', 'the client connects again', () => stage.welcomes[1])
    const isTold = () => stage.toldStates('Expired') > 0 || undefined
    await stage.until('CLIENT-15', 'the application is told that the session has expired', isTold, 3000)
  },

  'CLIENT-50: close ends the session, and its connection': async (stage) => {
    await stage.start(await stage.door())
    const { latest } = stage
    await stage.expect({ op: 'close' }, 'CLIENT-50')
    const isClosing = () =>
      stage.seen('request').find(({ message: { request } }) => request?.op === 'closeSession')
    await stage.until('CLIENT-50', 'closeSession arrives', isClosing, 2000)
    await stage.until('CLIENT-50', 'the connection ends', () => latest.endedAt)
    if (stage.connections.length > 1) stage.deviates('CLIENT-50', 'the client connects again', ['nothing'])
  },

  'CLIENT-50: close ends without a connection, too': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    door.refuse()
    door.cut()
    await stage.pause(500)
    await stage.ask({ op: 'close' }, 'CLIENT-50')
  },

  'CLIENT-50: close during the handshake ends, too': async (stage) => {
    const door = await stage.door()
    door.next('connected', () => 'hold')
    stage.launch(door)
    const holding = () => stage.connections.find(({ isHolding }) => isHolding)
    const held = await stage.until('CLIENT-66', 'the client connects', holding)
    const closing = stage.adapter.call({ op: 'close' })
    await stage.pause(500)
    // Some clients read no calls before they are connected.
    await held.drip()
    await stage.answer(closing, 'CLIENT-50')
  },
})
