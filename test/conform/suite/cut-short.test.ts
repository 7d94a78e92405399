/** A reset connection may lose earlier replies: the suite repeats the case, and it fails only if that always happens. */
import test, { type ExecutionContext } from 'ava'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { startAlteringProxy } from './altering-proxy.js'
import { runConform } from './run-conform.js'

const authFailed = -115

/** Tests a server that resets connections instead of refusing an `auth` the given number of times. */
async function validated(t: ExecutionContext, resets: number) {
  const server = await startServer({ config: { maxClientCnxns: 0 } })
  let left = resets
  const proxy = await startAlteringProxy(server.port, (reply) =>
    reply.readInt32BE(12) === authFailed && left-- > 0 ? 'reset' : undefined,
  )
  t.teardown(() => {
    proxy.close()
    return server.stop()
  })
  return runConform(`${proxy.port}`, '--only', 'world and auth prove nothing')
}

test('SERVICE-37: a case is repeated if a reset connection has lost the refusal', async (t) => {
  t.is((await validated(t, 2)).code, 0)
})

test('SERVICE-37: a server that resets every connection instead of refusing is reported', async (t) => {
  const { code, text } = await validated(t, Infinity)
  t.is(code, 1)
  t.regex(text, /closed: another output is due first/)
})
