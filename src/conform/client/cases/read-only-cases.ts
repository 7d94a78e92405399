/** Test cases of `zoospec conform client` for read-only mode, in which a client accepts a server without a quorum. */
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { SkippedCase } from '../../suite/scripted-cases.js'
import { create, errorOf, exists, lossErrors } from '../calls.js'
import { clientCases } from '../client-case.js'
import type { ClientStage } from '../client-stage.js'
import type { FaultProxy } from '../io/fault-proxy.js'
import { sessionTimeout } from '../server-values.js'
import { masked } from '../../suite/oracle/failure-code.js'

const read = exists('/')
const write = create('/b')
const passing = [...lossErrors, ErrorCode.NotReadOnly]

type Proxies = [FaultProxy, FaultProxy, ...FaultProxy[]]

/** Starts a client with several proxies to one server. @returns the proxy that it has chosen, and then the others */
async function launch(stage: ClientStage, server: FaultProxy['server'], count: 2 | 3): Promise<Proxies> {
  const proxies: FaultProxy[] = []
  while (proxies.length < count) proxies.push(await stage.proxy(true, server))
  stage.settings = { ZOOSPEC_READ_ONLY: 'true' }
  stage.launch(...proxies)
  const { readOnly } = await stage.nextHandshake('CLIENT-66', 0)
  if (readOnly !== true) throw new SkippedCase('the adapter does not accept read-only servers')
  const isChosen = (proxy: FaultProxy) => Number(proxy === stage.connections[0]?.proxy)
  return proxies.toSorted((one, other) => isChosen(other) - isChosen(one)) as Proxies
}

async function startOnReadOnly(stage: ClientStage): Promise<Proxies> {
  const proxies = await launch(stage, await stage.servers.readOnly(await stage.server()), 3)
  await stage.eventually(read, 'CLIENT-72')
  return proxies
}

const handshakeAt = (stage: ClientStage, proxy: FaultProxy, after = 0) =>
  stage
    .seen('connect')
    .slice(after)
    .find(({ connection }) => connection.proxy === proxy)?.message.request

export const readOnlyCases = clientCases('read-only-cases.ts', {
  'CLIENT-72: on a read-only server reads are answered, and writes wait or fail': async (stage) => {
    await startOnReadOnly(stage)
    const call = stage.adapter.call(write)
    await stage.expect(read, 'CLIENT-72')
    const answer = stage.adapter.answerTo(call)
    if (answer === undefined && stage.requests('create', 'create2').length === 0) return
    const outcome = answer ?? (await stage.answer(call, 'CLIENT-83'))
    if (outcome.type === 'result' || outcome.error !== ErrorCode.NotReadOnly) {
      const found = outcome.type === 'result' ? 'succeeds' : `fails with ${errorOf(outcome)}`
      stage.deviates(
        'CLIENT-72',
        `wrong-outcome ${outcome.type === 'result' ? 'result' : masked(errorOf(outcome))}`,
        `the write ${found}`,
        ['it waits', 'NotReadOnly'],
      )
    }
    stage.chooses('CLIENT-83', 'writes fail on a read-only server')
  },

  'CLIENT-73: a client moves from a read-only server to one with a quorum': async (stage) => {
    const [, second, third = second] = await startOnReadOnly(stage)
    // Not the server that it asks first: some clients ask no other.
    const asked = () => stage.allConnections.find(({ number }) => number > stage.latest.number)
    await stage.soon(() => asked() && true, sessionTimeout)
    const writable = asked()?.proxy === second ? third : second
    writable.server = stage.first
    await stage.until('CLIENT-73', 'no-failover', 'the client moves to the other server', () =>
      handshakeAt(stage, writable),
    )
    await stage.eventually(write, 'CLIENT-73', passing)
  },

  'CLIENT-73: a read that has no answer at the move gets no invented one': async (stage) => {
    const proxies = await startOnReadOnly(stage)
    const [held, before] = [stage.latest, stage.handshakes.length]
    proxies[0].nextOfCall('reply', () => 'hold')
    const call = stage.adapter.call(read)
    await stage.until(
      'CLIENT-66',
      'no-request',
      'the client sends the request',
      () => held.isHolding || undefined,
    )
    for (const proxy of proxies) proxy.server = stage.first
    await stage.nextHandshake('CLIENT-73', before)
    await stage.answer(call, 'CLIENT-32')
  },

  'CLIENT-70: a server with a quorum is not asked for the session of a read-only one': async (stage) => {
    const proxies = await startOnReadOnly(stage)
    const before = stage.handshakes.length
    for (const proxy of proxies) {
      proxy.server = stage.first
      proxy.cut()
    }
    // An earlier write would race with the client's own search for a quorum, which the case above tests.
    await stage.nextHandshake('CLIENT-10', before)
    await stage.eventually(write, 'CLIENT-70', passing)
  },

  'CLIENT-70, CLIENT-71: a session continues after a time with only a read-only server': async (stage) => {
    // The client must not reach its timeout meanwhile (CLIENT-85).
    stage.values.timeout = 5 * sessionTimeout
    const [writable, readOnly] = await launch(stage, await stage.server(), 2)
    await stage.createFirst()
    const own = stage.welcomes.at(-1)?.sessionId
    readOnly.server = await stage.servers.readOnly(stage.first)
    writable.close()
    await stage.until('CLIENT-10', 'no-failover', 'the client tries the other server', () =>
      handshakeAt(stage, readOnly),
    )
    const isServed = () => stage.welcomes.some((each) => each.readOnly) || undefined
    if (!(await stage.soon(isServed, sessionTimeout)))
      stage.chooses('CLIENT-83', 'a client with a session waits for a server with a quorum')
    const before = stage.handshakes.length
    await writable.open()
    const returned = () => handshakeAt(stage, writable, before)
    await stage.until('CLIENT-10', 'no-return', 'the client tries the server with a quorum again', returned)
    await stage.eventually(write, 'CLIENT-70', passing)
    const last = stage.welcomes.at(-1)?.sessionId ?? 0n
    if (last !== own)
      stage.deviates(
        'CLIENT-70',
        'session-abandoned',
        `the client has given up its session for ${formatHex(last)}`,
        ['its own'],
      )
  },
})
