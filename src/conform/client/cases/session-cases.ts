/** Cases of sessions: how a client continues one on another connection, and what it reports when one ends. */
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { SkippedCase } from '../../suite/played-cases.js'
import { clientCases } from '../client-case.js'
import type { ClientStage } from '../client-stage.js'
import { sessionTimeout } from '../io/front-door.js'

const read = { op: 'getData', path: '/a', watch: false } as const

/** The newest zxid in a reply that the client got. */
const newestZxid = (stage: ClientStage): bigint =>
  stage
    .seen('reply')
    .reduce((newest, { message: { reply } }) => (reply.zxid > newest ? reply.zxid : newest), 0n)

/** The handshake after a number of others; the rule is violated if it goes back in time. */
async function laterHandshake(stage: ClientStage, seen: bigint, after = 1) {
  const request = await stage.nextHandshake('CLIENT-66', after)
  if (request.lastZxidSeen < seen)
    stage.deviates('CLIENT-13', `the handshake has lastZxidSeen ${formatHex(request.lastZxidSeen)}`, [
      `${formatHex(seen)}, which the client has seen`,
    ])
  return request
}

/** The client works, and has had one session only. */
async function expectSameSession(stage: ClientStage): Promise<void> {
  await stage.eventually(read, 'CLIENT-66')
  if (new Set(stage.welcomes.map(({ sessionId }) => sessionId)).size > 1)
    stage.deviates('CLIENT-16', 'the client has opened another session', ['the session that still exists'])
}

export const sessionCases = clientCases('session-cases.ts', {
  'CLIENT-13, CLIENT-14: a client continues its session on the next connection': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    const { sessionId, passwd } = stage.welcomes[0]!
    const seen = newestZxid(stage)
    door.cut()
    const request = await laterHandshake(stage, seen)
    if (request.sessionId !== sessionId)
      stage.deviates('CLIENT-13', `the client asks for session ${formatHex(request.sessionId)}`, [
        `session ${formatHex(sessionId)}, which it has`,
      ])
    if (!Buffer.from(request.passwd ?? []).equals(passwd ?? Buffer.alloc(0)))
      stage.deviates('CLIENT-13', 'the handshake has another password', ['the one of the welcome'])
    await stage.eventually(read, 'CLIENT-66')
  },

  'CLIENT-16, CLIENT-17: the end of a session is reported before anything of the next one': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    const seen = newestZxid(stage)
    await stage.expireSession()
    await laterHandshake(stage, seen)
    const isTold = () => stage.toldStates('Expired') > 0 || undefined
    await stage.until('CLIENT-17', 'the application is told that the session has expired', isTold)
    const hasNext = () => stage.welcomes.length > 1 || undefined
    if (await stage.soon(hasNext, sessionTimeout))
      return void (await stage.eventually(read, 'CLIENT-66', [
        ErrorCode.ConnectionLoss,
        ErrorCode.SessionExpired,
      ]))
    const answer = await stage.ask(read)
    if (answer.type === 'result' || answer.error === ErrorCode.ConnectionLoss) {
      const found = answer.type === 'result' ? 'a result' : 'ConnectionLoss'
      stage.deviates('CLIENT-80', `a call after the end of the session gets ${found}`, ['SessionExpired'])
    }
    stage.chooses('CLIENT-80', 'the application opens the next session')
  },

  'CLIENT-13: the handshake for the next session does not go back': async (stage) => {
    await stage.start(await stage.door())
    const seen = newestZxid(stage)
    await stage.expireSession()
    await stage.until('CLIENT-66', 'the client connects again', () => stage.seen('connected')[1])
    if (!(await stage.soon(() => stage.handshakes.length > 2 || undefined, sessionTimeout)))
      throw new SkippedCase('the client opens no further session (CLIENT-80)')
    await laterHandshake(stage, seen, 2)
  },

  'CLIENT-13, SESSION-44: a client takes back a session that has moved': async (stage) => {
    await stage.start(await stage.door())
    const thief = await stage.takeSession()
    thief.destroy()
    await expectSameSession(stage)
  },

  'CLIENT-20: a client without work keeps its session by pings': async (stage) => {
    await stage.start(await stage.door())
    const began = performance.now()
    await stage.pause(1.5 * sessionTimeout)
    const sent = stage.seen('request').map(({ at }) => at)
    const times = [...sent.filter((at) => at > began), performance.now()]
    const longest = Math.max(...times.map((at, index) => at - (times[index - 1] ?? began)))
    // Twice the rule's third: this machine may be busy.
    if (longest > (2 / 3) * sessionTimeout)
      stage.deviates('CLIENT-20', `the client sends nothing for ${(longest / 1000).toFixed(1)} s`, [
        `a ping after a third of the timeout of ${sessionTimeout / 1000} s`,
      ])
    await stage.expect(read, 'CLIENT-20')
    if (stage.connections.length > 1)
      stage.deviates('CLIENT-20', 'the client has connected again', ['one connection'])
  },

  'CLIENT-21: a client leaves a server that has fallen silent': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    door.decide = ({ type }) => (type === 'reply' ? 'drop' : undefined)
    const silent = stage.latest
    await stage.until(
      'CLIENT-21',
      'the client closes the connection',
      () => silent.endedAt,
      2 * sessionTimeout,
    )
    door.decide = () => undefined
    const waited = silent.endedAt! - stage.seen('reply', silent).findLast(({ isLost }) => !isLost)!.at
    if (waited > sessionTimeout)
      stage.deviates('CLIENT-21', `the client waits for ${(waited / 1000).toFixed(1)} s`, [
        `two thirds of the timeout of ${sessionTimeout / 1000} s`,
      ])
    await stage.eventually(read, 'CLIENT-66')
  },

  'CLIENT-26: a client whose process was paused continues its session': async (stage) => {
    await stage.start(await stage.door())
    const { latest } = stage
    stage.lines.push('  the process is paused')
    stage.adapter.signal('SIGSTOP')
    await stage.pause(0.8 * sessionTimeout)
    stage.adapter.signal('SIGCONT')
    await stage.pause(300)
    await expectSameSession(stage)
    if (latest.endedAt !== undefined) stage.chooses('CLIENT-84', 'a pause of the process ends the connection')
  },
})
