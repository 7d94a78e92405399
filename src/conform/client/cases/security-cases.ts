/** Cases of refused identities, SASL and TLS. */
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { SkippedCase } from '../../suite/played-cases.js'
import { errorOf } from '../io/adapter.js'
import { certificates } from '../io/certificates.js'
import { clientCases } from '../client-case.js'
import type { ClientStage } from '../client-stage.js'
import type { FrontDoor } from '../io/front-door.js'

const read = { op: 'getData', path: '/a', watch: false } as const

/** Replaces a part of each request of one kind by a text of the same length. */
function falsify(door: FrontDoor, op: 'auth' | 'sasl', right: RegExp, wrong: string): void {
  door.decide = (message, frame) =>
    message.type === 'request' && message.request?.op === op
      ? Buffer.from(frame.toString('latin1').replace(right, wrong), 'latin1')
      : undefined
}

/** The next connection's credentials are refused: calls fail, and not as if trying again could help. */
async function expectRefusal(stage: ClientStage): Promise<void> {
  const isRefused = () =>
    stage.seen('reply').find(({ message: { reply } }) => reply.err === ErrorCode.AuthFailed)
  if (!(await stage.soon(() => isRefused() && true, stage.options.patience)))
    throw new SkippedCase('the client does not prove its identity again (CLIENT-41)')
  const isTold = await stage.soon(() => stage.toldStates('AuthFailed') > 0 || undefined, 2000)
  await stage.until('CLIENT-18', 'the connection ends', () => isRefused()?.connection.endedAt)
  // The first call can reach the client before it notices the end of the connection.
  await stage.ask(read, 'CLIENT-18')
  await stage.pause(300)
  const answer = await stage.lastingAnswer(read, 'CLIENT-18')
  if (answer.type === 'result')
    return stage.deviates('CLIENT-18', 'the client continues without its identity', ['AuthFailed'])
  if (answer.error !== ErrorCode.AuthFailed && !isTold)
    stage.deviates('CLIENT-18', `the application only learns of ${errorOf(answer)}`, ['AuthFailed'])
}

async function startWithSasl(stage: ClientStage): Promise<FrontDoor> {
  const login = 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="secret"; };'
  const server = await stage.server({
    'java.security.auth.login.config': stage.servers.file('jaas.conf', login),
  })
  const door = await stage.door(true, server)
  stage.settings = { ZOOSPEC_SASL: 'DIGEST-MD5' }
  await stage.start(door)
  if (stage.requests('sasl').length === 0) throw new SkippedCase('the adapter does not use SASL')
  return door
}

async function startWithTls(stage: ClientStage): Promise<FrontDoor> {
  const door = await stage.door()
  const { valid, authority } = await certificates()
  door.certificate = valid
  stage.settings = { ZOOSPEC_TLS_CA: stage.servers.file('ca.pem', authority) }
  stage.launch(door)
  const isKnown = () =>
    door.gotPlainText || stage.handshakes.length > 0 || stage.adapter.ending !== undefined || undefined
  await stage.soon(isKnown, stage.options.patience)
  if (door.gotPlainText) throw new SkippedCase('the adapter does not use TLS')
  if (stage.handshakes.length === 0)
    throw new SkippedCase(
      `the client does not connect by TLS; it printed: ${stage.adapter.output || 'nothing'}`,
    )
  await stage.createFirst()
  return door
}

/** The server shows another certificate on the next connection, which the client must leave before its handshake. */
const refuses = (rule: string, shown: 'forged' | 'misnamed') => async (stage: ClientStage) => {
  const door = await startWithTls(stage)
  const [handshakes, connections] = [stage.handshakes.length, stage.connections.length]
  door.certificate = (await certificates())[shown]
  door.cut()
  const outcome = () => stage.handshakes[handshakes] ?? stage.connections[connections]?.endedAt
  await stage.until('CLIENT-66', 'the client connects again', outcome)
  if (stage.handshakes.length > handshakes || door.gotPlainText)
    stage.deviates(rule, "the client sends its session's password", ['it closes the connection'])
}

export const securityCases = clientCases('security-cases.ts', {
  'CLIENT-18: a refused identity is reported, and ends the client': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    if (stage.requests('auth').length === 0) throw new SkippedCase('the adapter gives the client no identity')
    falsify(door, 'auth', /digest/, 'nosuch')
    door.cut()
    await expectRefusal(stage)
  },

  'CLIENT-19: on each connection, SASL ends before anything else is sent': async (stage) => {
    const door = await startWithSasl(stage)
    await stage.expect({ ...read, watch: true }, 'CLIENT-66')
    const before = stage.connections.length
    door.next('reply', () => 'hold')
    door.cut()
    const holding = () => stage.connections.slice(before).find(({ isHolding }) => isHolding)
    const held = await stage.until('CLIENT-19', 'the client authenticates again', holding)
    stage.adapter.call(read)
    await stage.pause(300)
    held.release()
    await stage.eventually(read, 'CLIENT-19')
    const ops = stage.seen('request', held).map(({ message: { request } }) => request?.op)
    const early = ops.findIndex((op) => op !== 'sasl')
    if (early === 0 || (early !== -1 && early < ops.lastIndexOf('sasl')))
      stage.deviates('CLIENT-19', `the client sends ${ops[early]} before it has authenticated`, ['only sasl'])
  },

  'CLIENT-18, CLIENT-19: refused SASL credentials are reported, and end the client': async (stage) => {
    const door = await startWithSasl(stage)
    falsify(door, 'sasl', /(?<=response="?)[0-9a-f]{8}/, '00000000')
    door.cut()
    await expectRefusal(stage)
  },

  'CLIENT-75: the next connection is encrypted, too': async (stage) => {
    const door = await startWithTls(stage)
    const before = stage.handshakes.length
    door.cut()
    await stage.until(
      'CLIENT-66',
      'the client connects again',
      () => door.gotPlainText || stage.handshakes[before],
    )
    if (door.gotPlainText) stage.deviates('CLIENT-75', 'the client sends plain text', ['TLS'])
    await stage.eventually(read, 'CLIENT-75')
  },

  'CLIENT-75: a server with a forged certificate gets nothing': refuses('CLIENT-75', 'forged'),

  'CLIENT-76: a server with the certificate of another host gets nothing': refuses('CLIENT-76', 'misnamed'),
})
