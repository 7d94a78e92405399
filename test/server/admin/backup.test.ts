/** The commands `snapshot` and `restore` carry a tree from one server to another. */
import { request } from 'node:http'
import test from 'ava'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { openAcl } from '../../../spec/vocabulary/index.js'
import { adminFor, ask } from '../../support/admin.js'
import { serveFor } from '../../support/server.js'

const headers = { authorization: 'digest any:one' }

/** The bytes of a response. */
function download(port: number, path: string): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = []
    const asked = request({ port, host: '127.0.0.1', path, headers, agent: false }, (response) => {
      response.on('data', (bytes: Buffer) => parts.push(bytes)).on('end', () => resolve(Buffer.concat(parts)))
    })
    asked.on('error', reject).end()
  })
}

test('a snapshot that was downloaded restores the same data on another server', async (t) => {
  const config = { ...defaultConfig(), adminRateIntervalMs: 0 }
  const [first, second] = [await serveFor(t, { config }), await serveFor(t, { config })]
  const client = await connectClient({ port: first.port, timeOut: 8000 })
  const data = Buffer.alloc(100_000, 'x')
  await client.request({ op: 'create', path: '/kept', data, acl: openAcl, flags: 0 })
  await client.close()

  const from = await adminFor(t, first.server)
  const snapshot = await download(from, '/commands/snapshot')
  const about = await ask(from, '/commands/snapshot?streaming=false', { headers })
  t.is(about.headers['snapshot_size'], String(snapshot.length))
  t.regex(String(about.headers['last_zxid']), /^0x[\da-f]+$/)
  t.deepEqual(JSON.parse(about.text), { command: 'snapshot', error: null })

  const to = await adminFor(t, second.server)
  const broken = await ask(to, '/commands/restore', {
    method: 'POST',
    headers,
    body: snapshot.subarray(0, 50_000),
  })
  t.is(broken.status, 400, broken.text)
  const noise = Buffer.alloc(20_000_000, 'no snapshot')
  t.is((await ask(to, '/commands/restore', { method: 'POST', headers, body: noise })).status, 400)
  const restored = await ask(to, '/commands/restore', { method: 'POST', headers, body: snapshot })
  t.is(restored.status, 200, restored.text)
  t.regex(restored.text, /"last_zxid" : \d+,/)
  const reader = await connectClient({ port: second.port, timeOut: 8000 })
  const { result } = await reader.request({ op: 'getData', path: '/kept', watch: false })
  t.true(result?.op === 'getData' && data.equals(result.data!))
  await reader.close()
})
