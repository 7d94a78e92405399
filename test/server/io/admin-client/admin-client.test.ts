/** What a backup or a restoration over HTTP reports when the server, or the way to it, fails. */
import { readFileSync } from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import { createServer as createHttps } from 'node:https'
import { createServer as createTcp, type Server, type Socket } from 'node:net'
import { PassThrough, Readable } from 'node:stream'
import { setTimeout as pause } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { downloadSnapshot, uploadSnapshot } from '../../../../src/server/io/admin-client/admin-client.js'
import { Authority } from '../../../support/certificates.js'
import { temporaryFolder } from '../../../support/folders.js'
import { listen } from '../../../support/sockets.js'

async function listening(t: ExecutionContext, server: Server) {
  const sockets = new Set<Socket>()
  server.on('connection', (socket: Socket) => void sockets.add(socket.on('error', () => {})))
  const port = await listen(server)
  t.teardown(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  return { url: `http://127.0.0.1:${port}`, authorization: 'ip' }
}

const answering = (t: ExecutionContext, listener: RequestListener) => listening(t, createServer(listener))
const backup = () => Readable.from([Buffer.alloc(100)])
const timeout = { silent: 200, working: 60_000 }
const isUnknown = /isn't known whether the backup is restored.*zoospec snapshot diff/

test('a restoration without an answer says that its result isn’t known', async (t) => {
  for (const end of [
    (socket: Socket) => socket.destroy(),
    // The answer has begun.
    (socket: Socket) => socket.end('HTTP/1.1 200 OK\r\ncontent-length: 99\r\n\r\n{"com'),
  ]) {
    const address = await answering(t, (request) => request.resume().on('end', () => end(request.socket)))
    await t.throwsAsync(uploadSnapshot(address, backup()), { name: 'AdminError', message: isUnknown })
  }
  for (const status of [500, 502, 504]) {
    const address = await answering(t, (_, response) => void response.writeHead(status).end('gateway'))
    await t.throwsAsync(uploadSnapshot(address, backup()), { message: isUnknown }, String(status))
  }
})

test('a restoration that ends before the server has the whole backup has changed nothing', async (t) => {
  const address = await answering(t, (request) => request.once('data', () => request.socket.destroy()))
  const body = new PassThrough()
  body.write(Buffer.alloc(100))
  await t.throwsAsync(uploadSnapshot(address, body, { timeouts: timeout }), {
    message: /^nothing is restored: .* backup/,
  })
})

test('an error with status 200, as Apache’s server answers it, is no success', async (t) => {
  const address = await answering(t, (request, response) => {
    request.resume()
    response.writeHead(200, { 'content-type': 'application/json' })
    response.end(JSON.stringify({ command: 'restore', error: 'Unknown command: restore' }))
  })
  const expected = { message: /refuses \(status 200\): Unknown command/ }
  await t.throwsAsync(uploadSnapshot(address, backup()), expected)
  await t.throwsAsync(
    downloadSnapshot(address, () => new PassThrough().resume()),
    expected,
  )
})

test('a silent server ends a backup and a restoration', async (t) => {
  let open = 0
  const address = await listening(
    t,
    createTcp((socket) => {
      open++
      socket.resume().on('close', () => open--)
    }),
  )
  const seen: unknown[] = []
  const onProgress = (bytes: number | undefined) => void seen.push(bytes)
  await t.throwsAsync(uploadSnapshot(address, backup(), { timeouts: timeout, onProgress }), {
    message: isUnknown,
  })
  t.true(seen.includes(undefined), 'it is shown that the server works')
  await t.throwsAsync(
    downloadSnapshot(address, () => new PassThrough(), { timeouts: timeout }),
    { message: /no network activity/ },
  )
  while (open > 0) await pause(10) // open connections would keep the process
})

test('a server that works for long is waited for, as long as it answers others', async (t) => {
  const address = await answering(t, (request, response) => {
    request.resume()
    if (request.url === '/commands/ruok') response.end('{}')
    else setTimeout(() => response.end('{}'), 1200)
  })
  await t.notThrowsAsync(uploadSnapshot(address, backup(), { timeouts: { silent: 1000, working: 60_000 } }))
  await t.throwsAsync(uploadSnapshot(address, backup(), { timeouts: { silent: 1000, working: 500 } }), {
    message: /no network activity.*isn't known/,
  })
})

test('a lost connection is noticed soon if the server shows others that it works', async (t) => {
  const address = await answering(t, (request, response) => {
    request.resume()
    if (request.url === '/commands/ruok')
      response.setHeader('preference-applied', String(request.headers['prefer'])).end('{}')
  })
  await t.throwsAsync(uploadSnapshot(address, backup(), { timeouts: timeout }), { message: isUnknown })
})

test('a port for HTTPS is named as one, and nothing is restored', async (t) => {
  const authority = new Authority(temporaryFolder(t))
  const own = readFileSync(authority.issue('server'), 'utf8')
  const address = await listening(t, createHttps({ key: own, cert: own }))
  await t.throwsAsync(uploadSnapshot(address, backup()), { message: /takes HTTPS only. Name it with https/ })
})
