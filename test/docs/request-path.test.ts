/** The tables in the READMEs of server and checker name functions that exist, and the server's functions run. */
// runner: alone, large
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createConnection, type Socket } from 'node:net'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { startServer } from '../../src/server/io/embedded-server.js'
import {
  JuteReader,
  JuteWriter,
  readConnectResponse,
  writeConnectRequest,
  writeRequest,
} from '../../src/core/wire/index.js'
import { Members } from '../support/members.js'
import { pathOf, type RequestPath } from '../support/request-path.js'

const checkout = join(import.meta.dirname, '..', '..', '..')
const page = ['server', 'check'].map((name) => readFileSync(join(checkout, 'src', name, 'README.md'), 'utf8')).join('\n')

interface Row {
  readonly file: string
  readonly name: string
}

/** The rows of a section's tables. */
function rowsOf(heading: string): readonly Row[] {
  const section = page.split(/^#+ /m).find((text) => text.startsWith(`${heading}\n`)) ?? ''
  return [...section.matchAll(/^\| .* \| `(\S+)` \| `(\S+)` \|$/gm)].map(([, file, name]) => ({ file: file!, name: name! }))
}

/** Whether a file defines a function or method of this name. */
function defines({ file, name }: Row): boolean {
  const words = '(?:export |async |private |override |readonly |get |function |const )*'
  const definition = new RegExp(`^ *${words}${name}(?:<.*>)?(?:\\(.*\\{$|\\($|(?:: .*)? = |: \\()`, 'm')
  return definition.test(readFileSync(join(checkout, file), 'utf8'))
}

const sections = [
  'A write on a standalone server',
  'A write at the follower',
  'A write at the leader',
  'A session is rejected',
  'A session is renewed',
  'A session expires',
  'Watches are set again',
  'The stages of a check',
]

for (const heading of sections)
  test(`the README finds each function of: ${heading}`, (t) => {
    const rows = rowsOf(heading)
    t.true(rows.length > 2)
    for (const row of rows) t.true(defines(row), `${row.file} has no ${row.name}`)
  })

const acl = [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]
const none = new Uint8Array(16)

/** Opens a session with nothing but bytes, since a client's own functions would count as well. */
async function greet(port: number, sessionId = 0n, passwd: Uint8Array = none) {
  const socket = createConnection({ port, host: '127.0.0.1', noDelay: true })
  const request = { protocolVersion: 0, lastZxidSeen: 0n, timeOut: 10_000, sessionId, passwd, readOnly: false }
  const writer = new JuteWriter()
  writeConnectRequest(writer, request)
  const bytes = writer.take()
  await once(socket, 'connect')
  return { socket, reply: () => replyTo(socket, bytes) }
}

async function replyTo(socket: Socket, bytes: Uint8Array): Promise<Buffer> {
  socket.write(bytes)
  const [reply] = (await once(socket, 'data')) as [Buffer]
  return reply
}

async function pathOfCreate(port: number): Promise<RequestPath> {
  const { socket, reply } = await greet(port)
  await reply()
  const frames = Array.from({ length: 10 }, (_, at) => {
    const writer = new JuteWriter()
    writeRequest(writer, at, { op: 'create', path: `/${at}`, data: none, acl, flags: 0 })
    return writer.take()
  })
  await replyTo(socket, frames.pop()!)
  const path = await pathOf(frames.length, (request) => replyTo(socket, frames[request]!))
  socket.destroy()
  return path
}

function hasRun(t: ExecutionContext, heading: string, { ran }: RequestPath): void {
  for (const { file, name } of rowsOf(heading)) t.true(ran.get(file)?.includes(name), `${file}: ${name} did not run`)
}

function isShort(t: ExecutionContext, { ran, calls }: RequestPath, max: number): void {
  const { size } = new Set(calls.flat())
  t.log(`a create passes ${size} files; with their helpers, functions of ${ran.size} files run`)
  t.true(size <= max, `the path has grown to ${size} files`)
}

/** Files that a call path comes back to. */
function enteredAgain({ calls }: RequestPath): readonly string[] {
  return [...new Set(calls.flatMap((call) => call.filter((file, at) => call.indexOf(file) < at)))].sort()
}

test.serial('a create on a standalone server takes the path of the README', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  const path = await pathOfCreate(server.port)
  isShort(t, path, 18)
  hasRun(t, 'A write on a standalone server', path)
  t.deepEqual(enteredAgain(path), [])
})

test.serial('a create through a follower takes the path of the README', async (t) => {
  const members = await Members.serving(t, 2, { steered: true })
  const path = await pathOfCreate(members.server(1).port)
  isShort(t, path, 34)
  hasRun(t, 'A write at the follower', path)
  hasRun(t, 'A write at the leader', path)
})

test.serial('a handshake takes the path of the README', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  const first = await greet(server.port)
  const { sessionId, passwd } = readConnectResponse(new JuteReader((await first.reply()).subarray(4)))
  for (const [heading, password] of [
    ['A session is renewed', passwd],
    ['A session is rejected', none],
  ] as const) {
    const { socket, reply } = await greet(server.port, sessionId, password)
    hasRun(t, heading, await pathOf(1, reply))
    socket.destroy()
  }
  first.socket.destroy()
})

test.serial('an expiry takes the path of the README', async (t) => {
  const server = await startServer({ config: { tickTime: 10 } })
  t.teardown(() => server.stop())
  const { socket, reply } = await greet(server.port)
  hasRun(t, 'A session expires', await pathOf(1, () => Promise.all([reply(), once(socket, 'close')])))
})

test.serial('setWatches takes the path of the README', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  const { socket, reply } = await greet(server.port)
  await reply()
  const writer = new JuteWriter()
  const watches = { dataWatches: ['/deleted'], existWatches: [], childWatches: [] }
  writeRequest(writer, 1, { op: 'setWatches', relativeZxid: 0n, ...watches })
  hasRun(t, 'Watches are set again', await pathOf(1, () => replyTo(socket, writer.take())))
  socket.destroy()
})
