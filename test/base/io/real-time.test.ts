/** The embedded server and the client under fake timers. `test/docs/pages-in-projects.long.test.ts` has Jest and Vitest. */
// runner: alone, large
import test from 'ava'
import { printedBy } from '../../support/cli.js'

const fakes = {
  'node:test': "(await import('node:test')).mock.timers.enable()",
  Sinon: "(await import('sinon')).default.useFakeTimers()",
}
const moments = ['the import', 'the start', 'the first write'] as const

/** The ephemeral znode of a broken connection goes only if the server's clock runs. The process must end by itself. */
const program = (before: (moment: (typeof moments)[number]) => string) => `
${before('the import')}
const { startServer } = await import('zoospec/server')
const { connect } = await import('zoospec/client')
const { connectClient } = await import('./dist/src/client/io/client-socket.js')
${before('the start')}
const server = await startServer({ config: { tickTime: 50, maxSessionTimeout: 20000 } })
const client = await connect(server.address)
${before('the first write')}
await client.create('/a')
await server.kill()
await server.start()
const { ctime } = await client.exists('/a')
const other = await connectClient({ port: server.port, timeOut: 400 })
const acl = [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]
await other.request({ op: 'create', path: '/a/gone', data: null, acl, flags: 1 })
other.destroy()
for await (const names of client.watchChildren('/a')) if (names.length === 0) break
await client.close()
await server.stop()
process.stdout.write(String(Number(ctime)))`

for (const [library, fake] of Object.entries(fakes))
  for (const moment of moments)
    test.serial(
      `server and client run in real time if ${library} fakes timers before ${moment}`,
      async (t) => {
        const began = Date.now()
        const source = program((each) => (each === moment ? `;${fake}` : ''))
        const stdout = await printedBy(source, { timeout: 30_000 })
        t.true(Number(stdout) >= began, stdout)
      },
    )
