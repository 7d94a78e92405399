// runner: alone
import test from 'ava'
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { freePort } from '../../../src/base/io/free-ports.js'
import { execCommand, ServerProcess } from '../../../src/base/io/server-process.js'
import { ask } from '../../../src/base/io/four-letter-words.js'
import { cliPath } from '../../support/cli.js'
import { temporaryFolder } from '../../support/folders.js'
import { waitFor } from '../../support/until.js'

const zoospec = `"${process.execPath}" "${cliPath}" serve {config}`

test('a command starts a server, which is killed, started again and paused', async (t) => {
  const folder = temporaryFolder(t)
  const port = await freePort()
  const server = new ServerProcess({
    command: zoospec,
    folder,
    settings: ['tickTime=500'],
    clientPort: port,
  })
  t.teardown(() => server.kill())
  const isServing = async () => (await ask(port, 'ruok')) === 'imok' || (await ask(port, 'srvr')) !== ''
  server.start()
  await waitFor(isServing)
  await server.kill()
  t.false(server.isRunning)
  t.false(await isServing())
  server.start()
  await waitFor(isServing)
  server.pause()
  t.is(await ask(port, 'srvr'), '')
  server.resume()
  await waitFor(isServing)
})

test('a command that exits reports why', async (t) => {
  const folder = temporaryFolder(t)
  const command = 'echo "no such option: {port} {sid}" >&2; exit 3'
  const server = new ServerProcess({ command, folder, settings: [], clientPort: 2181, sid: 7 })
  server.start()
  await waitFor(() => !server.isRunning)
  t.is(server.output, 'no such option: 2181 7')
  t.is(readFileSync(join(folder, 'data/myid'), 'utf8'), '7\n')
})

test('a stopped server may finish its work; only one that exits by itself has failed', async (t) => {
  const folder = temporaryFolder(t)
  const leave = join(folder, 'leave')
  const program = `process.on('SIGTERM', () => setTimeout(() => console.log('done') ?? process.exit(), 200))
    setInterval(() => require('fs').existsSync(${JSON.stringify(leave)}) && process.exit(process.env.CODE), 20)
    console.log('ready')`
  const failures: (number | null)[] = []
  const server = new ServerProcess({
    command: `CODE=3 ${execCommand(process.execPath, '-e', program)}`,
    folder,
    settings: [],
    clientPort: 1,
    onFailure: (code) => failures.push(code),
  })
  server.start()
  await waitFor(() => server.output.includes('ready'))
  await server.stop()
  t.is(server.output, 'ready\ndone')
  writeFileSync(leave, '')
  server.start()
  await waitFor(() => failures.length > 0)
  t.deepEqual(failures, [3])
})

test('the server ends when the process that started it is killed', async (t) => {
  const folder = temporaryFolder(t)
  const module = join(process.cwd(), 'dist/src/base/io/server-process.js')
  const program = `
    import { existsSync } from 'node:fs'
    import { execCommand, ServerProcess } from ${JSON.stringify(module)}
    const folder = ${JSON.stringify(folder)}
    const command = 'echo $$ > {dir}/new && mv {dir}/new {dir}/pid; exec sleep 100'
    new ServerProcess({ command, folder, settings: [], clientPort: 1 }).start()
    setInterval(() => existsSync(folder + '/pid') && process.kill(process.pid, 'SIGKILL'), 20)`
  t.throws(() => execFileSync(process.execPath, ['--input-type=module', '-e', program], { stdio: 'ignore' }))
  const pid = Number(readFileSync(join(folder, 'pid'), 'utf8'))
  await waitFor(() => {
    try {
      return !process.kill(pid, 0)
    } catch {
      return true
    }
  })
  t.pass()
})
