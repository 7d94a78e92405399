/** Test cases of `zoospec conform client` for failover: which server the client tries, and when it abandons a connection. */
import { writeConnectRequest } from '../../../core/wire/index.js'
import { exists, getData } from '../calls.js'
import { clientCases } from '../client-case.js'
import { encode } from '../io/proxy-connection.js'
import { sessionTimeout } from '../server-values.js'

const read = getData('/a')

export const connectionCases = clientCases('connection-cases.ts', {
  'CLIENT-10: if a server refuses connections, the next one is tried': async (stage) => {
    const server = await stage.server()
    const proxies = [await stage.proxy(true, server), await stage.proxy(true, server)]
    await stage.start(...proxies)
    stage.latest.proxy.close()
    await stage.eventually(read, 'CLIENT-10')
    const open = stage.connections.filter(({ endedAt }) => endedAt === undefined)
    if (open.length > 1)
      stage.deviates('CLIENT-10', 'several-connections', `the client has ${open.length} connections`, ['one'])
  },

  'CLIENT-11: a server that does not answer the handshake is given up': async (stage) => {
    const proxy = await stage.proxy()
    proxy.next('connect', () => 'drop')
    stage.launch(proxy)
    // Without a welcome it has only the timeout that it asks for, which some libraries don't let the adapter choose.
    const { timeOut } = await stage.nextHandshake('CLIENT-66', 0)
    await stage.nextHandshake('CLIENT-11', 1, Math.max(timeOut, sessionTimeout) + sessionTimeout)
    await stage.expect(exists('/a'), 'CLIENT-66')
  },

  'CLIENT-12: a client that no server accepts waits between its attempts': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    const before = stage.connections.length
    proxy.decide = () => 'cut'
    proxy.cut()
    await stage.pause(2000)
    proxy.decide = () => undefined
    const attempts = stage.connections.length - before
    if (attempts > 40)
      stage.deviates('CLIENT-12', 'no-backoff', `${attempts} attempts in 2 s`, [
        'random waits of up to a second',
      ])
    await stage.eventually(read, 'CLIENT-66')
  },

  'CLIENT-10, CLIENT-13, CLIENT-16: a server that is behind is left, and the session continues elsewhere':
    async (stage) => {
      const [current, behind] = [await stage.proxy(), await stage.proxy(false)]
      await stage.start(current, behind)
      await behind.open()
      current.refuse()
      current.cut()
      const meets = () => stage.seen('connect').find(({ connection }) => connection.proxy === behind)
      const { connection } = await stage.until(
        'CLIENT-10',
        'no-failover',
        'the client tries the other server',
        meets,
      )
      await stage.until('CLIENT-66', 'stays-open', 'the connection ends', () => connection.endedAt)
      await current.open()
      await stage.eventually(read, 'CLIENT-10')
    },

  'CLIENT-15: another session than the one that was asked for is reported as the end of that': async (
    stage,
  ) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    proxy.next('connect', ({ message: { request }, connection }) => {
      connection.note('the server is asked for a new session instead:')
      return encode((writer) =>
        writeConnectRequest(writer, { ...request, sessionId: 0n, passwd: new Uint8Array(16) }),
      )
    })
    proxy.cut()
    await stage.until('CLIENT-66', 'no-reconnect', 'the client connects again', () => stage.welcomes[1])
    const isTold = () => stage.toldStates('Expired') > 0 || undefined
    await stage.until(
      'CLIENT-15',
      'no-expiry',
      'the application is told that the session has expired',
      isTold,
      3000,
    )
  },

  'CLIENT-50: close ends the session, and its connection': async (stage) => {
    await stage.start(await stage.proxy())
    const { latest } = stage
    await stage.expect({ op: 'close' }, 'CLIENT-50')
    const isClosing = () =>
      stage.seen('request').find(({ message: { request } }) => request?.op === 'closeSession')
    await stage.until('CLIENT-50', 'no-close-session', 'closeSession arrives', isClosing, 2000)
    await stage.until('CLIENT-50', 'stays-open', 'the connection ends', () => latest.endedAt)
    if (stage.connections.length > 1)
      stage.deviates('CLIENT-50', 'reconnects', 'the client connects again', ['nothing'])
  },

  'CLIENT-50: close ends without a connection, too': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    proxy.refuse()
    proxy.cut()
    await stage.pause(500)
    await stage.ask({ op: 'close' }, 'CLIENT-50')
  },

  'CLIENT-50: close during the handshake ends, too': async (stage) => {
    const proxy = await stage.proxy()
    proxy.next('connected', () => 'hold')
    stage.launch(proxy)
    const holding = () => stage.connections.find(({ isHolding }) => isHolding)
    const held = await stage.until('CLIENT-66', 'no-connection', 'the client connects', holding)
    const closing = stage.adapter.call({ op: 'close' })
    await stage.pause(500)
    // Some clients read no calls before they are connected.
    await held.drip()
    await stage.answer(closing, 'CLIENT-50')
  },
})
