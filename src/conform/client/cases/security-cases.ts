/**
 * Test cases of `zoospec conform client` for rejected credentials, SASL and TLS.
 *
 * `stage` drives the library through an adapter program and a proxy. A rule id as an argument names the rule that fails if the
 * step does. `until` and `soon` wait for a value other than undefined, but only `until` fails without one.
 */
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { SkippedCase } from '../../suite/scripted-cases.js'
import { errorOf, getData } from '../calls.js'
import { certificates } from '../io/certificates.js'
import { clientCases } from '../client-case.js'
import type { ClientStage } from '../client-stage.js'
import type { FaultProxy } from '../io/fault-proxy.js'
import { masked } from '../../suite/oracle/failure-code.js'
import { cutAt, expectRecovery } from './set-up-cases.js'

const read = getData('/a')

/** Replaces a part of each request of one kind by a text of the same length. */
function falsify(proxy: FaultProxy, op: 'auth' | 'sasl', right: RegExp, wrong: string): void {
  proxy.decide = ({ message, bytes }) =>
    message.type === 'request' && message.request?.op === op
      ? Buffer.from(bytes.toString('latin1').replace(right, wrong), 'latin1')
      : undefined
}

/** After the server refuses the credentials, calls must fail, and the application must learn of AuthFailed. */
async function expectRefusal(stage: ClientStage): Promise<void> {
  const isRefused = () =>
    stage.seen('reply').find(({ message: { reply } }) => reply.err === ErrorCode.AuthFailed)
  if (!(await stage.soon(() => isRefused() && true, stage.options.replyTimeout)))
    throw new SkippedCase('the client does not prove its identity again (CLIENT-41)')
  const isTold = await stage.soon(() => stage.toldStates('AuthFailed') > 0 || undefined, 2000)
  await stage.until('CLIENT-18', 'stays-open', 'the connection ends', () => isRefused()?.connection.endedAt)
  // The first call can reach the client before it notices the end of the connection.
  await stage.ask(read, 'CLIENT-18')
  await stage.pause(300)
  const answer = await stage.lastingAnswer(read, 'CLIENT-18')
  if (answer.type === 'result')
    return stage.deviates(
      'CLIENT-18',
      'continues-without-identity',
      'the client continues without its identity',
      ['AuthFailed'],
    )
  if (answer.error !== ErrorCode.AuthFailed && !isTold)
    stage.deviates(
      'CLIENT-18',
      `wrong-outcome ${masked(errorOf(answer))}`,
      `the application only learns of ${errorOf(answer)}`,
      ['AuthFailed'],
    )
}

async function startWithSasl(stage: ClientStage): Promise<FaultProxy> {
  const login = 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="secret"; };'
  const server = await stage.server({
    'java.security.auth.login.config': stage.servers.file('jaas.conf', login),
  })
  const proxy = await stage.proxy(true, server)
  stage.settings = { ZOOSPEC_SASL: 'DIGEST-MD5' }
  await stage.start(proxy)
  if (stage.requests('sasl').length === 0) throw new SkippedCase('the adapter does not use SASL')
  return proxy
}

async function startWithTls(stage: ClientStage): Promise<FaultProxy> {
  const proxy = await stage.proxy()
  const { valid, authority } = await certificates()
  proxy.certificate = valid
  stage.settings = { ZOOSPEC_TLS_CA: stage.servers.file('ca.pem', authority) }
  stage.launch(proxy)
  const isKnown = () =>
    proxy.gotPlainText || stage.handshakes.length > 0 || stage.adapter.ending !== undefined || undefined
  await stage.soon(isKnown, stage.options.replyTimeout)
  if (proxy.gotPlainText) throw new SkippedCase('the adapter does not use TLS')
  if (stage.handshakes.length === 0)
    throw new SkippedCase(
      `the client does not connect by TLS; it printed: ${stage.adapter.output || 'nothing'}`,
    )
  await stage.createFirst()
  return proxy
}

/** The server shows another certificate on the next connection, which the client must leave before its handshake. */
const refuses = (rule: string, shown: 'forged' | 'misnamed') => async (stage: ClientStage) => {
  const proxy = await startWithTls(stage)
  const [handshakes, connections] = [stage.handshakes.length, stage.allConnections.length]
  proxy.certificate = (await certificates())[shown]
  proxy.cut()
  const outcome = () =>
    stage.handshakes[handshakes] ??
    stage.allConnections.slice(connections).find(({ purpose, endedAt }) => purpose !== 'word' && endedAt)
  await stage.until('CLIENT-66', 'no-reconnect', 'the client connects again', outcome)
  if (stage.handshakes.length > handshakes || proxy.gotPlainText)
    stage.deviates(rule, 'password-sent', "the client sends its session's password", [
      'it closes the connection',
    ])
}

export const securityCases = clientCases('security-cases.ts', {
  'CLIENT-66: a client reconnects although connections end during sasl': async (stage) => {
    const proxy = await startWithSasl(stage)
    const wasSent = cutAt(proxy, 'sasl')
    proxy.cut()
    await expectRecovery(stage, 'sasl', wasSent)
  },

  'CLIENT-18: a refused identity is reported, and ends the client': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    if (stage.requests('auth').length === 0) throw new SkippedCase('the adapter gives the client no identity')
    falsify(proxy, 'auth', /digest/, 'nosuch')
    proxy.cut()
    await expectRefusal(stage)
  },

  'CLIENT-19: on each connection, SASL ends before anything else is sent': async (stage) => {
    const proxy = await startWithSasl(stage)
    await stage.expect(getData('/a', true), 'CLIENT-66')
    const before = stage.connections.length
    proxy.next('reply', ({ request }) => (request?.op === 'sasl' ? 'hold' : undefined))
    proxy.cut()
    const holding = () => stage.connections.slice(before).find(({ isHolding }) => isHolding)
    const held = await stage.until('CLIENT-19', 'no-sasl', 'the client authenticates again', holding)
    stage.adapter.call(read)
    await stage.pause(300)
    held.release()
    await stage.eventually(read, 'CLIENT-19')
  },

  'CLIENT-18, CLIENT-19: refused SASL credentials are reported, and end the client': async (stage) => {
    const proxy = await startWithSasl(stage)
    falsify(proxy, 'sasl', /(?<=response="?)[0-9a-f]{8}/, '00000000')
    proxy.cut()
    await expectRefusal(stage)
  },

  'CLIENT-75: the next connection is encrypted, too': async (stage) => {
    const proxy = await startWithTls(stage)
    const before = stage.handshakes.length
    proxy.cut()
    await stage.until(
      'CLIENT-66',
      'no-reconnect',
      'the client connects again',
      () => proxy.gotPlainText || stage.handshakes[before],
    )
    if (proxy.gotPlainText) stage.deviates('CLIENT-75', 'plain-text', 'the client sends plain text', ['TLS'])
    await stage.eventually(read, 'CLIENT-75')
  },

  'CLIENT-75: a server with a forged certificate gets nothing': refuses('CLIENT-75', 'forged'),

  'CLIENT-76: a server with the certificate of another host gets nothing': refuses('CLIENT-76', 'misnamed'),
})
