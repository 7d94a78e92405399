/**
 * Test cases of `zoospec conform client` for sessions: keeping one alive, resuming it on a new connection, and reporting its
 * expiry.
 *
 * `stage` drives the client library through a proxy, and a "welcome" is the response that accepts a handshake. A rule id as an
 * argument names the rule that fails if the step does. `until` and `soon` wait for a value other than undefined, but only `until`
 * fails without one. `chooses` records a permitted behaviour. A test oracle also checks all traffic afterwards.
 */
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { SkippedCase } from '../../suite/scripted-cases.js'
import { errorOf, exists, getData, isLost, lossErrors } from '../calls.js'
import { clientCases } from '../client-case.js'
import { sessionTimeout } from '../server-values.js'

const read = getData('/a')

export const sessionCases = clientCases('session-cases.ts', {
  'CLIENT-13, CLIENT-14: a client continues its session on the next connection': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    // The next handshake must carry the last reply's zxid, even if that reply was an error or a read after another client's
    // write.
    for (const call of [read, getData('/none'), exists('/a')]) {
      await (await stage.other()).setData('/a', 'two')
      await stage.perform('CLIENT-66', call)
      const before = stage.handshakes.length
      proxy.cut()
      await stage.nextHandshake('CLIENT-66', before)
      await stage.eventually(read, 'CLIENT-66')
    }
  },

  'CLIENT-16, CLIENT-17: the end of a session is reported before anything of the next one': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    await stage.expireSession()
    await stage.nextHandshake('CLIENT-66', 1)
    const isTold = () => stage.toldStates('Expired') > 0 || undefined
    await stage.until(
      'CLIENT-17',
      'no-expiry',
      'the application is told that the session has expired',
      isTold,
    )
    const hasNext = () => stage.welcomes.length > 1 || undefined
    if (await stage.soon(hasNext, sessionTimeout))
      return void (await stage.eventually(read, 'CLIENT-66', [...lossErrors, ErrorCode.SessionExpired]))
    const answer = await stage.ask(read)
    if (answer.type === 'result' || isLost(answer)) {
      const found = answer.type === 'result' ? 'a result' : errorOf(answer)
      stage.deviates(
        'CLIENT-80',
        `not-expired ${answer.type}`,
        `a call after the end of the session gets ${found}`,
        ['SessionExpired'],
      )
    }
    stage.chooses('CLIENT-80', 'the application opens the next session')
  },

  'CLIENT-16, CLIENT-85: a client without a server keeps its session for the whole timeout': async (
    stage,
  ) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    await stage.expect(read, 'CLIENT-66')
    const { sessionId } = stage.welcomes.at(-1)!
    proxy.close()
    // The oracle checks the time of the report.
    const hasGivenUp = await stage.soon(
      () => stage.toldStates('Expired') > 0 || undefined,
      2 * sessionTimeout,
    )
    const before = stage.handshakes.length
    await proxy.open()
    if (!hasGivenUp) {
      const answer = await stage.lastingAnswer(read, 'CLIENT-66')
      if (answer.type === 'result' && stage.welcomes.at(-1)!.sessionId === sessionId) return
      const isTold = () => stage.toldStates('Expired') > 0 || undefined
      await stage.until(
        'CLIENT-17',
        'no-expiry',
        'the application is told that the session has expired',
        isTold,
        2000,
      )
    }
    const isAsked = () =>
      stage.handshakes.slice(before).some((each) => each.sessionId === sessionId) || undefined
    if (hasGivenUp && (await stage.soon(isAsked, sessionTimeout / 2)))
      stage.deviates(
        'CLIENT-85',
        'renews-expired-session',
        'the client asks for the session that it has reported as expired',
        ['a new session, or none'],
      )
    stage.chooses('CLIENT-85', 'a session ends by the client’s own clock')
  },

  'CLIENT-13: the handshake for the next session does not go back': async (stage) => {
    await stage.start(await stage.proxy())
    await stage.expireSession()
    await stage.until(
      'CLIENT-66',
      'no-reconnect',
      'the client connects again',
      () => stage.seen('connected')[1],
    )
    if (!(await stage.soon(() => stage.handshakes.length > 2 || undefined, sessionTimeout)))
      throw new SkippedCase('the client opens no further session (CLIENT-80)')
  },

  'CLIENT-13, SESSION-44: a client takes back a session that has moved': async (stage) => {
    await stage.start(await stage.proxy())
    const thief = await stage.takeSession()
    thief.destroy()
    await stage.eventually(read, 'CLIENT-66')
  },

  'CLIENT-20: a client without work keeps its session by pings': async (stage) => {
    await stage.start(await stage.proxy())
    const began = performance.now()
    await stage.pause(1.5 * sessionTimeout)
    const sent = stage.seen('request').map(({ at }) => at)
    const times = [...sent.filter((at) => at > began), performance.now()]
    const longest = Math.max(...times.map((at, index) => at - (times[index - 1] ?? began)))
    // The rule asks for a ping after a third of the timeout. Allow twice that, because this machine may be busy.
    if (longest > (2 / 3) * sessionTimeout)
      stage.deviates(
        'CLIENT-20',
        'pings-late',
        `the client sends nothing for ${(longest / 1000).toFixed(1)} s`,
        [`a ping after a third of the timeout of ${sessionTimeout / 1000} s`],
      )
    await stage.expect(read, 'CLIENT-20')
    if (stage.connections.length > 1)
      stage.deviates('CLIENT-20', 'reconnects', 'the client has connected again', ['one connection'])
  },

  'CLIENT-14, SESSION-22: a client pings by the timeout of the welcome, if that is shorter': async (
    stage,
  ) => {
    const timeout = (stage.values.timeout = 1500)
    await stage.start(await stage.proxy())
    const before = stage.seen('request').length
    await stage.pause(2 * timeout)
    const times = [
      ...stage
        .seen('request')
        .slice(before - 1)
        .map(({ at }) => at),
      performance.now(),
    ]
    const pauses = times.slice(1).map((at, index) => at - times[index]!)
    // A busy machine delays some pings, so most of the time must pass in pauses that are too long.
    const late = pauses.filter((each) => each > 0.8 * timeout)
    if (late.reduce((sum, each) => sum + each, 0) > 1.5 * timeout)
      stage.deviates(
        'CLIENT-14',
        'pings-late',
        `the client sends nothing for ${(Math.min(...late) / 1000).toFixed(1)} s at a time`,
        [`a ping after a third of the ${timeout / 1000} s of the welcome`],
      )
  },

  'CLIENT-14, SESSION-22: a client waits by the timeout of the welcome, if that is longer': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    // The timeout is negotiated on each connection (SESSION-43).
    const timeout = (stage.values.timeout = 10 * sessionTimeout)
    proxy.cut()
    await stage.eventually(read, 'CLIENT-66')
    const { latest } = stage
    proxy.next('reply', () => 'hold')
    if (await stage.soon(() => latest.endedAt !== undefined || undefined, sessionTimeout))
      stage.deviates(
        'CLIENT-14',
        'leaves-early',
        `the client leaves a server that is silent for less than ${sessionTimeout / 1000} s`,
        [`it waits for two thirds of the ${timeout / 1000} s of the welcome`],
      )
    proxy.decide = () => undefined
    latest.release()
    await stage.expect(read, 'CLIENT-66')
  },

  'CLIENT-21: a client leaves a server that has fallen silent': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    // A new handshake would make the server close the silent connection for the client (SESSION-44).
    proxy.decide = ({ message: { type } }) =>
      type === 'reply' ? 'drop' : type === 'connect' ? 'cut' : undefined
    const silent = stage.latest
    await stage.until(
      'CLIENT-21',
      'not-closed',
      'the client closes the connection',
      () => silent.endedAt,
      2 * sessionTimeout,
    )
    proxy.decide = () => undefined
    const waited = silent.endedAt! - stage.seen('reply', silent).findLast(({ isLost }) => !isLost)!.at
    if (waited > sessionTimeout)
      stage.deviates('CLIENT-21', 'leaves-late', `the client waits for ${(waited / 1000).toFixed(1)} s`, [
        `two thirds of the timeout of ${sessionTimeout / 1000} s`,
      ])
    await stage.eventually(read, 'CLIENT-66')
  },

  'CLIENT-26: a client whose process was paused continues its session': async (stage) => {
    await stage.start(await stage.proxy())
    const { latest } = stage
    stage.lines.push('  the process is paused')
    latest.hasFault = true
    stage.adapter.signal('SIGSTOP')
    await stage.pause(0.8 * sessionTimeout)
    stage.adapter.signal('SIGCONT')
    await stage.pause(300)
    await stage.eventually(read, 'CLIENT-66')
    if (latest.endedAt !== undefined) stage.chooses('CLIENT-84', 'a pause of the process ends the connection')
  },
})
