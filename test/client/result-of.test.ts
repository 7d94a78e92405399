/** The errors that requests reject with. */
// runner: computes
import test from 'ava'
import { resultOf } from '../../src/client/result-of.js'
import { ScriptedServer } from './scripted-server.js'

test('an error of the server names the call, the path as it was given, and what an old server lacks', async (t) => {
  const server = new ScriptedServer()
  server.client.start()
  server.welcome(7n)
  const request = { op: 'addWatch', path: '/app/a', mode: 0 } as const
  const failing = [-101, -6, -999].map((err, at) => {
    const result = resultOf(server.client, { operation: 'watch', path: '/a', request }).catch(String)
    server.fail(at + 1, err)
    return result
  })
  t.deepEqual(await Promise.all(failing), [
    'ZooKeeperError: watch /a: NoNode',
    "ZooKeeperError: watch /a: Unimplemented; the server doesn't offer addWatch",
    'ZooKeeperError: watch /a: Unknown; error -999',
  ])
})
