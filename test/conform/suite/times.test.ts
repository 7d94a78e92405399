/** Servers with a wrong clock. */
// runner: large
import test from 'ava'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { type Alter, startAlteringProxy } from './altering-proxy.js'
import { runConform } from './run-conform.js'

const only = 'the times of writes advance'
/** The offsets of ctime and mtime in a reply that contains only a Stat. */
const times = [32, 40]

const withTimes = (time: (told: bigint) => bigint): ReturnType<typeof withStats> =>
  withStats((reply) => {
    for (const at of times) reply.writeBigInt64BE(time(reply.readBigInt64BE(at)), at)
  })

async function withStats(change: Alter): Promise<{ code: number; text: string }> {
  const server = await startServer()
  const alter: Alter = (reply) => {
    if (reply.length === 16 + 68) change(reply)
  }
  const proxy = await startAlteringProxy(server.port, alter)
  try {
    return await runConform(`${proxy.port}`, '--only', only)
  } finally {
    proxy.close()
    await server.stop()
  }
}

test('SERVICE-22: a server with a correct clock is conformant', async (t) => {
  t.is((await withTimes((told) => told)).code, 0)
})

test('SERVICE-22: times in seconds are reported', async (t) => {
  const { code, text } = await withTimes((told) => told / 1000n)
  t.is(code, 1)
  t.regex(text, /MUST SERVICE-22.*\n[^]*s from the suite's clock; expected milliseconds since 1970/)
})

test('SERVICE-22: a clock that stands still is reported', async (t) => {
  const first = BigInt(Date.now())
  const { code, text } = await withTimes(() => first)
  t.is(code, 1)
  t.regex(text, /does not match the time that has passed/)
})

test('an unknown time matches any, and is not invented', async (t) => {
  const noNode = -101
  const { code, text } = await withStats((reply) => {
    // The case waits before its write; the test for `setData` does not.
    const [ctime, mtime] = times.map((at) => reply.readBigInt64BE(at))
    if (mtime! - ctime! > 2000n) reply.writeInt32BE(noNode, 12)
  })
  t.is(code, 1)
  t.regex(text, /allowed .*"mtime":"any"/)
})
