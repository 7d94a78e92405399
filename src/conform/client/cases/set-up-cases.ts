/** Test cases of `zoospec conform client` that end a connection at each message with which a client starts or reconnects. */
import { exists, getData } from '../calls.js'
import { type ClientCase, clientCases } from '../client-case.js'
import type { ClientStage } from '../client-stage.js'
import type { FaultProxy } from '../io/fault-proxy.js'
import { SkippedCase } from '../../suite/scripted-cases.js'

/** The requests that a client sends by itself on a new connection. */
export type SetUp = 'the handshake' | 'auth' | 'setWatches' | 'sasl'

/** Cuts one connection in place of the request, and the next in place of its reply. Returns whether the client has sent it so far. */
export function cutAt(proxy: FaultProxy, step: SetUp): () => boolean {
  const left = step === 'the handshake' ? ['connect', 'connected'] : ['request', 'reply']
  proxy.decide = ({ message, request }) => {
    if (message.type !== left[0] || (step !== 'the handshake' && request?.op.startsWith(step) !== true))
      return undefined
    left.shift()
    return 'cut'
  }
  return () => left.length < 2
}

/** The client must work again after the cuts. The oracle then checks its identity and its watches. */
export async function expectRecovery(stage: ClientStage, step: SetUp, wasSent: () => boolean): Promise<void> {
  await stage.eventually(exists('/'), 'CLIENT-66')
  await stage.reconnected()
  if (!wasSent()) throw new SkippedCase(`the client sends no ${step}`)
}

const atStart =
  (step: SetUp): ClientCase['run'] =>
  async (stage) => {
    const proxy = await stage.proxy()
    const wasSent = cutAt(proxy, step)
    stage.launch(proxy)
    await expectRecovery(stage, step, wasSent)
  }

const atReconnection =
  (step: SetUp): ClientCase['run'] =>
  async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    if (step === 'setWatches') await stage.expect(getData('/a', true), 'CLIENT-66')
    const wasSent = cutAt(proxy, step)
    proxy.cut()
    await expectRecovery(stage, step, wasSent)
  }

export const setUpCases = clientCases('set-up-cases.ts', {
  'CLIENT-66: a client starts although connections end during the handshake': atStart('the handshake'),
  'CLIENT-66: a client starts although connections end during auth': atStart('auth'),
  'CLIENT-66: a client reconnects although connections end during the handshake':
    atReconnection('the handshake'),
  'CLIENT-66: a client reconnects although connections end during auth': atReconnection('auth'),
  'CLIENT-66: a client reconnects although connections end during setWatches': atReconnection('setWatches'),
})
