/** Pages of other sites can't use a visitor's browser to run commands, or read answers under a name of theirs. */
import test from 'ava'
import { refusalOf } from '../../../src/server/admin/admin-server.js'
import { adminFor, ask } from '../../support/admin.js'
import { serveFor } from '../../support/server.js'

const own = new Set(['zk1.example'])
const isRefused = (headers: Record<string, string>, changes: boolean, isLocal = true): boolean =>
  refusalOf({ headers, isLocal }, changes, own) !== undefined

test('a name that leads here by another site’s DNS is refused', (t) => {
  for (const host of ['127.0.0.1:8080', 'localhost', '[::1]:8080', 'ZK1.example:8080', '10.1.2.3'])
    t.false(isRefused({ host }, false), host)
  for (const host of ['evil.example:8080', '', '127.0.0.1.evil.example', 'localhost.evil.example'])
    t.true(isRefused({ host }, false), host)
  // Tools may use any name that the network has for a server which listens there.
  t.false(isRefused({ host: 'service.cluster' }, false, false))
  t.true(isRefused({ host: 'service.cluster' }, true, false))
  t.true(isRefused({ host: 'service.cluster', 'user-agent': 'Mozilla/5.0' }, false, false))
})

test('a browser may read, but not change anything', (t) => {
  const browsers = [{ 'user-agent': 'Mozilla/5.0' }, { origin: 'null' }, { 'sec-fetch-site': 'same-origin' }]
  for (const browser of browsers) {
    t.false(isRefused({ host: '127.0.0.1:8080', ...browser }, false))
    t.true(isRefused({ host: '127.0.0.1:8080', ...browser }, true))
  }
  t.false(isRefused({ host: '127.0.0.1:8080', 'user-agent': 'curl/8.0' }, true))
})

test('a refused command has no effect', async (t) => {
  const { server } = await serveFor(t)
  const port = await adminFor(t, server)
  const headers = { origin: 'http://evil.example' }
  for (const name of ['stat_reset', 'srst', 'set_trace_mask?traceMask=1', 'snapshot', 'orst'])
    t.is((await ask(port, `/commands/${name}`, { headers })).status, 403, name)
  t.is((await ask(port, '/commands/restore', { headers, method: 'POST', body: 'x' })).status, 403)
  t.regex((await ask(port, '/commands/get_trace_mask')).text, /"tracemask" : 306/)
})

test('browsers are told to load nothing from elsewhere, and to show nothing elsewhere', async (t) => {
  const { headers } = await ask(await adminFor(t, (await serveFor(t)).server), '/overview')
  t.regex(String(headers['content-security-policy']), /default-src 'none'.*frame-ancestors 'none'/)
  t.is(headers['x-content-type-options'], 'nosniff')
  t.is(headers['cross-origin-resource-policy'], 'same-origin')
})
