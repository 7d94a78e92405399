/** With `ZOOSPEC_MACHINES=xstate`, the entire server runs on xstate's own actors, and behaves as it does on the compiled tables. */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import test from 'ava'
import { cliPath, runCli } from '../../support/cli.js'
import { temporaryFolder } from '../../support/folders.js'
import { seed } from '../../support/runs.js'

const run = promisify(execFile)
const on = (engine: string) => ({ env: { ...process.env, ZOOSPEC_MACHINES: engine } })

/** A module for `--import`, which prints how many events xstate's actors have received. */
const countEvents = `data:text/javascript,${encodeURIComponent(`
  import { Actor } from '${import.meta.resolve('xstate')}'
  const { send } = Actor.prototype
  let count = 0
  Actor.prototype.send = function (event) { count++; send.call(this, event) }
  process.on('exit', () => console.error('events: ' + count))
`)}`

test.serial('a simulation with faults has the same trace on actors and on tables', async (t) => {
  t.timeout(300_000)
  const folder = temporaryFolder(t)
  const simulate = async (engine: string) => {
    const file = join(folder, engine)
    const flags = ['--seed', String(seed), '--minutes', '1', '--trace', file, '--out', `${file}.json`]
    const args = ['--import', countEvents, cliPath, 'simulate', ...flags]
    const { stderr } = await run(process.execPath, args, on(engine))
    return { trace: readFileSync(file, 'utf8'), events: Number(/events: (\d+)/.exec(stderr)![1]) }
  }
  const tables = await simulate('tables')
  const actors = await simulate('xstate')
  t.true(actors.events > tables.events + 1000, `${actors.events} and ${tables.events} events`)
  t.true(tables.trace.includes('PROPOSAL'))
  t.true(actors.trace === tables.trace, 'the traces differ')
})

test.serial('a server on actors passes conform --quick', async (t) => {
  t.timeout(600_000)
  const args = [cliPath, 'serve', '--client-port', '0', '--data-dir', temporaryFolder(t)]
  const server = spawn(process.execPath, args, { ...on('xstate'), stdio: ['ignore', 'pipe', 'inherit'] })
  const ended = once(server, 'close')
  t.teardown(async () => void (server.kill() && (await ended)))
  const port = await new Promise<string>((resolve) => {
    createInterface(server.stdout).on('line', (line) => {
      const [, found] = /"port":(\d+)/.exec(line) ?? []
      if (found !== undefined) resolve(found)
    })
  })
  const { stdout } = await run(
    process.execPath,
    [cliPath, 'conform', `127.0.0.1:${port}`, '--quick'],
    on('tables'),
  )
  t.regex(stdout, /Essential/)
})

test.serial('serve refuses an unknown value of the variable', (t) => {
  const args = ['serve', '--client-port', '0', '--data-dir', temporaryFolder(t)]
  const { status, stderr } = runCli(args, { ...on('actors'), timeout: 60_000 })
  t.is(status, 2)
  t.regex(stderr, /ZOOSPEC_MACHINES must be "tables" or "xstate", found "actors"/)
})
