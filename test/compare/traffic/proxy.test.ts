/** The proxy changes no bytes, reports nothing on a conformant server, and finds each kind of mistake on a faulty one. */
import { existsSync, readFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { text as readAll } from 'node:stream/consumers'
import test from 'ava'
import * as fc from 'fast-check'
import { service } from '../../../spec/service/standard-service.js'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { proxyWith } from '../../../src/cli/proxy/proxy-command.js'
import type { Output } from '../../../src/cli/terminal/output.js'
import { TrafficChecker } from '../../../src/compare/traffic/traffic-checker.js'
import { validateTrace } from '../../../src/compare/traces/validate-trace.js'
import { request } from '../../../src/conform/suite/random-programs.js'
import { connectClient, openClient } from '../../../src/client/io/client-socket.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { parseRequest } from '../../../src/compare/scenario/scenario-command.js'
import { noPaint } from '../../../src/base/text/colors.js'
import { Members } from '../../support/members.js'
import { reconfigOf } from '../../support/reconfig-requests.js'
import { type Alter, startAlteringProxy } from '../../conform/suite/altering-proxy.js'
import { newFolder, removeFolder } from '../../support/folders.js'
import { skipUnless } from '../../support/skips.js'

const server = startServer({ config: { maxClientCnxns: 0, extendedTypesEnabled: true } })
const folder = newFolder()
test.after.always(async () => {
  await (await server).stop()
  removeFolder(folder)
})

/** Runs the proxy before a port while clients are at work; its exit code and all that it printed. */
async function through(
  target: number,
  work: (port: number) => Promise<void>,
  ...flags: string[]
): Promise<{ code: number; text: string }> {
  let text = ''
  let ready!: (port: number) => void
  const listening = new Promise<number>((resolve) => (ready = resolve))
  const output: Output = {
    write: (more) => {
      text += more
      const port = /^listening on 127\.0\.0\.1:(\d+)/.exec(more)?.[1]
      if (port !== undefined) ready(Number(port))
    },
    aside: { write: () => true },
    look: { width: 100, paint: noPaint },
  }
  const stop = new AbortController()
  const code = proxyWith(['--target', `127.0.0.1:${target}`, ...flags], output, stop.signal)
  await work(await listening)
  stop.abort()
  return { code: await code, text }
}

/** Two clients that watch, write and read. */
async function traffic(port: number): Promise<void> {
  const texts = await fc.sample(request, { numRuns: 600, seed: 11 })
  await Promise.all(
    [0, 1].map(async (half) => {
      const client = await connectClient({ port })
      for (let at = half; at < texts.length; at += 20) {
        const some = texts.slice(at, at + 10).map((each) => client.request(parseRequest(each)))
        await Promise.all(some)
      }
      await client.close()
    }),
  )
}

test('a conformant server has no findings, and its trace is accepted', async (t) => {
  const file = join(folder, 'passed.ndjson')
  const { code, text } = await through((await server).port, traffic, '--trace', file)
  t.is(code, 0, text)
  t.regex(text, /\d{3} replies checked, no violation/)
  const { rejection, events } = await validateTrace(service, readFileSync(file, 'utf8').split('\n'))
  t.is(rejection, undefined)
  t.true(events > 500)
})

skipUnless(
  existsSync('/dev/full'),
  'this system has no /dev/full',
  test,
)('a lost trace is no success', async (t) => {
  const ask = async (port: number) => {
    const client = await connectClient({ port })
    await client.request(parseRequest('exists /'))
    await client.close()
  }
  const { code, text } = await through((await server).port, ask, '--trace', '/dev/full')
  t.regex(text, /[1-9]\d* replies checked, no violation/)
  t.is(code, 2)
})

/** One client watches /told, another writes it, and the replies are altered. */
async function mistaken(alter: Alter): Promise<string> {
  const altering = await startAlteringProxy((await server).port, alter)
  const { code, text } = await through(altering.port, async (port) => {
    const [one, other] = [await connectClient({ port }), await connectClient({ port })]
    await one.request(parseRequest('create /told data=1'))
    await one.request(parseRequest('getData /told watch'))
    await other.request(parseRequest('setData /told data=2'))
    await one.request(parseRequest('getData /told'))
    await other.request(parseRequest('delete /told'))
    await Promise.all([one.close(), other.close()])
  })
  altering.close()
  return `${code} ${text}`
}

const isNotification = (reply: Buffer): boolean => reply.readInt32BE(0) === -1

test.serial('each kind of mistake is reported with its rule', async (t) => {
  t.regex(await mistaken(() => {}), /^0 [^]*no violation/)
  const older: Alter = (reply) => {
    if (!isNotification(reply) && reply.readInt32BE(0) === 2) reply.writeBigInt64BE(1n, 4)
  }
  t.regex(await mistaken(older), /^1 [^]*violation of SERVICE-24/)
  const elsewhere: Alter = (reply) => {
    if (isNotification(reply)) reply.write('/tol_', reply.length - 5)
  }
  const text = await mistaken(elsewhere)
  t.regex(text, /violation of SERVICE-47 on connection 1: a notification for \/tol_/)
  t.regex(text, /violation of SERVICE-40 on connection 1: .*before the notification for \/told/)
  const impossible: Alter = (reply) => {
    if (reply.readInt32BE(0) === 3) reply.writeInt32BE(-110, 12) // getData: NodeExists
  }
  t.regex(await mistaken(impossible), /violation of SERVICE-22 .*getData can't fail with NodeExists/)
})

test('WIRE-31: Unimplemented may overtake a reply only if the request is of an unknown type', (t) => {
  const violatedBy = (opcode: number, text?: string) => {
    const checker = new TrafficChecker()
    checker.take(1, { type: 'request', xid: 1, opcode: 3, request: parseRequest('exists /') })
    checker.take(1, {
      type: 'request',
      xid: 2,
      opcode,
      ...(text === undefined ? {} : { request: parseRequest(text) }),
    })
    const reply = { xid: 2, zxid: -1n, err: ErrorCode.Unimplemented }
    return checker.take(1, { type: 'reply', reply })[0]?.rule
  }
  t.is(violatedBy(999), undefined)
  t.is(violatedBy(1, 'create /a'), 'SERVICE-12')
})

test('other protocols are forwarded and reported', async (t) => {
  const { port } = await server
  const { code, text } = await through(
    port,
    async (through) => {
      const client = await openClient({ port: through })
      client.sendRaw(Buffer.from('ruok'))
      await client.closed
      const odd = await openClient({ port: through })
      odd.sendRaw(Buffer.from('GET / HTTP/1.1\r\n\r\n'))
      await odd.closed
    },
    '--print',
  )
  t.is(code, 2, 'no reply was checked')
  t.regex(text, /1 > ruok/)
  t.regex(text, /2 > not ZooKeeper's protocol, forwarded unread/)
})

test('a client that half-closes gets its answer through the proxy', async (t) => {
  await through((await server).port, async (port) => {
    t.regex(await readAll(connect(port, '127.0.0.1').end('srvr')), /^Mode: standalone$/m)
  })
})

test('an unreachable server is reported once', async (t) => {
  const { code, text } = await through(1, async (port) => {
    for (let times = 0; times < 3; times++)
      await t.throwsAsync(connectClient({ port }), undefined, 'the client is closed')
  })
  t.is(code, 2)
  t.is(text.match(/can't reach the server, closing client connections: connect ECONNREFUSED/g)?.length, 1)
})

test('printed messages are readable and contain no passwords', async (t) => {
  const file = join(folder, 'secrets.ndjson')
  const { text } = await through(
    (await server).port,
    async (port) => {
      const client = await connectClient({ port })
      await client.request(parseRequest('auth digest ann:secret'))
      await client.request(parseRequest('auth ip secret:token'))
      await client.request(parseRequest('create /printed data=hello mode=ephemeral'))
      await client.request(parseRequest('getData /printed'))
      await client.close()
    },
    '--print',
    '--trace',
    file,
  )
  t.regex(text, /> xid -4: auth digest ann:\n/)
  t.regex(text, /> xid 1: create \/printed data=hello mode=ephemeral\n/)
  t.regex(text, /< reply to xid 2, .*"data":"hello"/)
  const trace = readFileSync(file, 'utf8')
  for (const secret of ['secret', Buffer.from('ann:secret').toString('base64')]) {
    t.false(text.includes(secret))
    t.false(trace.includes(secret))
  }
  t.deepEqual(
    [...trace.matchAll(/"passwd":\{"base64":"([^"]*)"/g)].map(([, passwd]) => passwd),
    ['', ''],
  )
})

test('RECONFIGURATION-11, RECONFIGURATION-62: no finding where the members of an ensemble change', async (t) => {
  const ensemble = await Members.serving(t, 2, { config: { reconfigEnabled: true, skipAcl: true } })
  const { code, text } = await through(ensemble.addresses[0]!.port, async (port) => {
    const client = await connectClient({ port })
    const path = '/zookeeper/config'
    await client.request({ op: 'getData', path, watch: true })
    const errors = [{ curConfigId: 5n }, { newMembers: 'x' }, { leavingServers: '1,2' }, {}].map(
      async (asked) => (await client.request(reconfigOf(asked))).err,
    )
    t.deepEqual(await Promise.all(errors), [
      ...[ErrorCode.BadVersion, ErrorCode.BadArguments, ErrorCode.BadArguments, ErrorCode.Ok],
    ])
    await client.request({ op: 'getData', path, watch: false })
    await client.close()
  })
  t.is(code, 0, text)
})
