/** The endpoint for Prometheus with wrong requests and slow clients. */
import { createConnection } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import { silent } from '../../../../src/base/platform/logger.js'
import { openMetricsEndpoint } from '../../../../src/server/io/prometheus/endpoint.js'
import { defaultConfig } from '../../../../src/server/config/config.js'
import { type Family, gauge } from '../../../../src/server/metrics/family.js'

async function open(t: ExecutionContext, read: () => readonly Family[]): Promise<number> {
  const config = { ...defaultConfig(), metricsPort: 0, metricsHost: '127.0.0.1' }
  const endpoint = await openMetricsEndpoint(config, silent, read)
  t.teardown(() => endpoint.close())
  return endpoint.port
}

/** The first line of the answer to some bytes. */
const answerTo = (port: number, bytes: string): Promise<string> =>
  new Promise((resolve, reject) => {
    const socket = createConnection({ port, host: '127.0.0.1' }, () => socket.write(bytes))
    socket.once('data', (chunk) => {
      resolve(chunk.toString('latin1').split('\r\n')[0]!)
      socket.destroy()
    })
    socket.once('error', reject)
  })

test('wrong requests get an error, and the next right one its answer', async (t) => {
  const port = await open(t, () => [gauge('znode_count', 5, 'Znodes')])
  const wrong = {
    'GET / HTTP/1.1\r\nHost: x\r\n\r\n': 'HTTP/1.1 404 Not Found',
    'GET /metrics/../x HTTP/1.1\r\nHost: x\r\n\r\n': 'HTTP/1.1 404 Not Found',
    'POST /metrics HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n': 'HTTP/1.1 405 Method Not Allowed',
    'TRACE /metrics HTTP/1.1\r\nHost: x\r\n\r\n': 'HTTP/1.1 405 Method Not Allowed',
    'mntr\r\n\r\n': 'HTTP/1.1 400 Bad Request',
    [`GET /metrics HTTP/1.1\r\nHost: x\r\nA: ${'a'.repeat(100_000)}\r\n\r\n`]:
      'HTTP/1.1 431 Request Header Fields Too Large',
  }
  for (const [request, answer] of Object.entries(wrong)) t.is(await answerTo(port, request), answer)
  const response = await fetch(`http://127.0.0.1:${port}/metrics?name[]=%ZZ&name[]=znode_count`)
  t.is(response.headers.get('content-type'), 'text/plain; version=0.0.4; charset=utf-8')
  t.regex(await response.text(), /^znode_count 5$/m)
})

test('a client that doesn’t read keeps nobody else waiting', async (t) => {
  const long = gauge('long', 1, 'x'.repeat(20 << 20))
  const port = await open(t, () => [long, gauge('znode_count', 5, 'Znodes')])
  const lazy = createConnection({ port, host: '127.0.0.1' })
  lazy.on('error', () => {})
  lazy.pause()
  lazy.write('GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n')
  const response = await fetch(`http://127.0.0.1:${port}/metrics?name[]=znode_count`)
  t.regex(await response.text(), /^znode_count 5$/m)
  lazy.destroy()
})

test('a metric that can’t be read is an error of the server, which continues', async (t) => {
  let isBroken = true
  const port = await open(t, () => {
    if (isBroken) throw new Error('broken')
    return []
  })
  t.is((await fetch(`http://127.0.0.1:${port}/metrics`)).status, 500)
  isBroken = false
  t.is((await fetch(`http://127.0.0.1:${port}/metrics`)).status, 200)
})
