/** The passwords of a standalone server's sessions. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { passwordOf } from '../../spec/session/password.js'
import { silent } from '../../src/base/platform/logger.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { defaultConfig } from '../../src/server/config/config.js'
import { outsideOf } from '../../src/server/io/server.js'
import { type RunningServer, Server } from '../../src/server/server.js'
import type { Tracer } from '../../src/server/trace/trace-event.js'
import { refused, start } from '../support/data-directory.js'
import { temporaryFolder } from '../support/folders.js'

interface Session {
  readonly sessionId: bigint
  readonly passwd: Buffer
}

async function greet({ port }: RunningServer, session?: Session): Promise<Session> {
  const client = await connectClient({ port, timeOut: 40_000, ...session })
  client.destroy()
  return { sessionId: client.sessionId, passwd: Buffer.from(client.passwd) }
}
const resumes = async (server: RunningServer, session: Session) =>
  (await greet(server, session)).sessionId === session.sessionId
const guessed = ({ sessionId }: Session) => ({ sessionId, passwd: Buffer.from(passwordOf(sessionId)) })

/** Runs a server that has only Apache's formula, as Apache and earlier versions do. */
async function startWithoutSecret(dataDir: string) {
  const config = {
    ...defaultConfig(),
    dataDir,
    clientPort: 0,
    clientPortAddress: '127.0.0.1',
    preAllocSizeInKb: 64,
  }
  const outside = { ...outsideOf(config) }
  delete outside.secret
  const server = new Server(outside, { config, logger: silent })
  await server.start()
  return server
}

test('SESSION-14: a standalone server refuses the password that follows from the id, also after restarts', async (t) => {
  const dataDir = temporaryFolder(t)
  const sessions = []
  for (let starts = 0; starts < 3; starts++) {
    const server = await start(dataDir)
    sessions.push(await greet(server))
    for (const session of sessions)
      t.deepEqual([await resumes(server, guessed(session)), await resumes(server, session)], [false, true])
    await server.stop()
  }
})

test('SESSION-14: sessions survive an upgrade, and another one after a rollback', async (t) => {
  const dataDir = temporaryFolder(t)
  const [open, secret]: [Session[], Session[]] = [[], []]
  for (let upgrades = 0; upgrades < 2; upgrades++) {
    const earlier = await startWithoutSecret(dataDir)
    open.push(await greet(earlier))
    await earlier.stop()
    const server = await start(dataDir)
    secret.push(await greet(server))
    for (const session of [...open, ...secret]) t.deepEqual(await greet(server, session), session)
    for (const session of secret) t.false(await resumes(server, guessed(session)))
    await server.stop()
  }
})

test('SESSION-14: a trace contains no secret password, whether it is given out or presented', async (t) => {
  const passwords: Buffer[] = []
  const tracer: Tracer = ({ input }) => {
    for (const part of [input, ...Object.values(input)])
      if (part?.passwd !== undefined) passwords.push(Buffer.from(part.passwd))
  }
  const server = await start(temporaryFolder(t), {}, { tracer })
  const session = await greet(server)
  await greet(server, session)
  await greet(server, { ...session, sessionId: session.sessionId + 1n })
  await server.stop()
  t.true(passwords.length >= 6)
  t.false(passwords.some((passwd) => passwd.equals(session.passwd)))
})

test('SESSION-14: each directory has a secret of its own, and a damaged one is refused', async (t) => {
  const folders = [temporaryFolder(t), temporaryFolder(t)]
  for (const folder of folders) await (await start(folder)).stop()
  const files = folders.map((folder) => join(folder, 'version-2/sessionSecret'))
  t.is(new Set(files.map((file) => readFileSync(file, 'utf8').split('\n')[0])).size, 2)
  writeFileSync(files[0]!, '')
  t.regex(await refused(t, folders[0]!), /sessionSecret: expected a secret/)
})
