/** The log of `zoospec serve`, in a pipe and on a terminal. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { connect } from 'node:net'
import { text as readAll } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { freePort } from '../../../src/base/io/free-ports.js'
import { shellWord } from '../../../src/base/text/shell-word.js'
import { cliPath } from '../../support/cli.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { inGate, skipUnless } from '../../support/skips.js'

/** @param wrap turns the server's command into the one to run */
async function serve(t: ExecutionContext, wrap = (command: readonly string[]) => command) {
  const port = await freePort()
  const config = temporaryFile(t, 'zoo.cfg', 'clientPortAddress=127.0.0.1\nadmin.enableServer=false')
  const flags = ['--client-port', String(port), '--data-dir', temporaryFolder(t)]
  const [program, ...args] = wrap([process.execPath, cliPath, 'serve', config, ...flags])
  const child = spawn(program!, args)
  const exited = once(child, 'exit')
  t.teardown(async () => {
    child.kill('SIGKILL')
    await exited
  })
  let log = ''
  child.stdout.on('data', (bytes) => (log += bytes))
  const logUntil = async (wanted: RegExp): Promise<string> => {
    while (!wanted.test(log)) await once(child.stdout, 'data')
    return log
  }
  return { port, keyboard: child.stdin, logUntil, startLog: await logUntil(/serving.*\r?\n/) }
}

inGate(test)('no line of the JSON log has a key twice', async (t) => {
  const { startLog } = await serve(t)
  for (const line of startLog.split('\n').slice(0, -1)) {
    t.is(JSON.stringify(JSON.parse(line)), line)
    t.regex(line, /"pid":\d/)
  }
})

const hasScript = String(spawnSync('script', ['--version']).stdout).includes('util-linux')
const onTerminal = skipUnless(hasScript, 'needs the program script of Linux', inGate(test))

onTerminal('a server answers while Ctrl-S has stopped its terminal, and logs after Ctrl-Q', async (t) => {
  const inScript = (command: readonly string[]) => [
    'script',
    '-qc',
    `exec ${command.map(shellWord).join(' ')}`,
    '/dev/null',
  ]
  const { port, keyboard, logUntil } = await serve(t, inScript)
  const ask = (text: string) =>
    readAll(connect({ host: '127.0.0.1', port, signal: AbortSignal.timeout(30_000) }).end(text))
  keyboard.write('\x13')
  // Nothing reports that the terminal has stopped. A late stop can't make the test fail.
  await sleep(200)
  await ask('GET / HTTP/1.1\r\n\r\n')
  t.regex(await ask('srvr'), /Mode: standalone/)
  keyboard.write('\x11')
  await logUntil(/HTTP/)
})

onTerminal('a terminal that the server may not reopen stays blocking for other programs', (t) => {
  const module = new URL('../../../src/server/io/log-stream.js', import.meta.url).href
  const program = `import(${JSON.stringify(module)}).then(({ unblockTerminals }) => {
    const info = fs.openSync('/proc/self/fdinfo/0')
    fs.fchmodSync(1, 0)
    if (process.getuid() === 0) process.setuid(65534)
    unblockTerminals()
    const flags = parseInt(/flags:\\s*(\\d+)/.exec(fs.readFileSync(info, 'utf8'))[1], 8)
    console.log(flags & fs.constants.O_NONBLOCK ? 'non-blocking' : 'blocking')
  })`
  const command = [process.execPath, '-e', program].map(shellWord).join(' ')
  t.is(String(spawnSync('script', ['-qc', command, '/dev/null']).stdout).trim(), 'blocking')
})
