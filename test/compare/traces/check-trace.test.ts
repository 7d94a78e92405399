/** Lines of a trace can be written and read back; invalid ones are rejected with a reason. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { service } from '../../../spec/service/standard-service.js'
import { traceCheckWith } from '../../../src/compare/traces/check-trace.js'
import { defaultSettings } from '../../../spec/tree/default-settings.js'
import {
  decodeEvent,
  encodeEvent,
  lineTracer,
  TraceFormatError,
} from '../../../src/server/trace/trace-codec.js'
import { isSame } from '../../../src/compare/traces/compare-outputs.js'
import { rules } from '../../../src/base/io/read-rules.js'
import { runCliCommand } from '../../support/output.js'

const noPassword = new Uint8Array(16)
const start = { type: 'start', settings: defaultSettings, zxid: 0n, sessions: [] }

function lines(...inputs: readonly { readonly type: string; readonly [key: string]: unknown }[]): string[] {
  const written: string[] = []
  const trace = lineTracer('one', (line) => written.push(line))
  for (const input of inputs) trace({ time: 1, subsystem: 'service', instance: 'server', input })
  return written
}

const check = (trace: readonly string[], json = false) =>
  runCliCommand(({ write }) => traceCheckWith(service, trace, { json, write }))

test('an event can be written and read back', async (t) => {
  const value = fc.record({
    zxid: fc.bigInt({ min: -(1n << 63n), max: (1n << 63n) - 1n }),
    data: fc.option(fc.uint8Array()),
    path: fc.oneof(fc.string(), fc.constant('0x1f')),
    list: fc.array(fc.string()),
    count: fc.integer(),
  })
  await fc.assert(
    fc.property(value, (fields) => {
      const event = {
        seq: 1,
        time: 2,
        server: 's',
        subsystem: 'service' as const,
        instance: '3',
        input: { type: 'any', ...fields },
      }
      t.true(isSame(decodeEvent(encodeEvent(event), 1), event))
    }),
  )
})

test('a line that is no event is rejected with its number', (t) => {
  for (const text of ['{', '[]', '7', '{"seq":1}', 'null']) {
    const error = t.throws(() => decodeEvent(text, 4), { instanceOf: TraceFormatError })
    t.is(error?.line, 4)
  }
})

test('a misspelt key is refused, since its field would go unchecked', (t) => {
  const event = {
    seq: 1,
    time: 0,
    server: 's',
    subsystem: 'connection',
    instance: '1',
    input: { type: 'END' },
  }
  const decode = (more: object) => () => decodeEvent(JSON.stringify({ ...event, ...more }), 1)
  t.throws(decode({ befor: 'a', aftr: 'b' }), { message: /no key "befor"; did you mean before\?/ })
  t.throws(decode({ before: 'a', next: 'b' }), { message: /needs both before and after/ })
  t.notThrows(decode({ before: 'a', after: 'b', thread: 7 }))
})

test('trace check: exit code 0 for an accepted trace, 1 for a rejected one, 2 for an unreadable one', async (t) => {
  t.is((await check(lines(start, { type: 'stop' }))).code, 0)

  const rejected = await check(
    lines(
      start,
      { type: 'disconnect', connection: 1 },
      { type: 'reply', connection: 1, reply: { xid: 1, zxid: 1n, err: 0 } },
    ),
  )
  t.is(rejected.code, 1)
  t.regex(rejected.text, /rejected at event 3/)
  t.true(rejected.text.includes(rules().get('SERVICE-10')!.text))

  const json = await check(lines(start, { type: 'giveUp', session: 5n }), true)
  t.is(json.code, 1)
  t.like(JSON.parse(json.text), { accepted: false, seq: 2, rule: 'SERVICE-56' })

  t.is((await check(['no json'])).code, 2)
  t.is((await check(lines(start, { type: 'dance' }))).code, 2)
  t.is(
    (await check(lines(start, { type: 'commit', zxid: 1n, time: 1, session: 0n, cause: 'magic' }))).code,
    2,
  )
})

test('trace check: an empty trace, or one of an unknown subsystem, is not accepted', async (t) => {
  for (const trace of [[], ['', ' ']]) {
    const { code, text } = await check(trace)
    t.is(code, 2)
    t.regex(text, /^unreadable: the trace has no event/)
    t.like(JSON.parse((await check(trace, true)).text), { accepted: false })
  }
  const misspelt = lines(start).map((line) => line.replace('"subsystem":"service"', '"subsystem":"sevice"'))
  t.deepEqual(await check(misspelt), {
    code: 2,
    text: 'unreadable: line 1: there is no subsystem "sevice"; did you mean service?\n',
  })
})

test('SESSION-27: a silent session may expire one timeout after the request for its creation, not after the commit', async (t) => {
  const asked = { protocolVersion: 0, lastZxidSeen: 0n, timeOut: 10_000, sessionId: 0n, passwd: noPassword }
  const commit = { type: 'commit', zxid: 1n, time: 1000, session: 5n, cause: 'createSession', connection: 1 }
  const givenUpAt = async (time: number) => {
    const written: string[] = []
    const trace = lineTracer('one', (line) => written.push(line))
    const say = (at: number, input: { readonly type: string }) =>
      trace({ time: at, subsystem: 'service', instance: 'server', input })
    say(1000, start)
    say(1000, { type: 'connect', connection: 1, address: '', request: asked } as { type: string })
    say(8000, commit)
    say(time, { type: 'giveUp', session: 5n } as { type: string })
    return (await check(written)).text
  }
  t.regex(await givenUpAt(11_000), /rejected at event 4/)
  // The trace ends before the handshake's reply, which is no error of another event.
  t.notRegex(await givenUpAt(11_001), /event 4/)
})

test('trace check: a trace with missing events is unreadable', async (t) => {
  const [first, , third] = lines(start, { type: 'stop' }, { type: 'stop' })
  const { code, text } = await check([first!, third!])
  t.is(code, 2)
  t.regex(text, /event 3 follows event 1/)
})
