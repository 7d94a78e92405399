/** The command line: help, errors, and starting and stopping a server. */
// runner: large
import { spawn, spawnSync, type ChildProcess } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { cliPath, runCli, runNode } from '../support/cli.js'
import { temporaryFolder } from '../support/folders.js'
import { create } from '../support/requests.js'
import { onPosix } from '../support/skips.js'
import { withSlashes } from '../support/with-slashes.js'

function zoospec(...args: string[]): { status: number | null; stdout: string; stderr: string } {
  const { status, stdout, stderr } = runCli(args)
  return { status, stdout, stderr }
}

interface Line {
  readonly level: number
  readonly msg: string
  readonly port?: number
}

/** A `zoospec serve` of its own process: its log lines, and the port once it serves. */
async function serve(
  t: ExecutionContext,
  ...args: string[]
): Promise<{ child: ChildProcess; lines: Line[]; port: number; exit: Promise<number | null> }> {
  const child = spawn(process.execPath, [cliPath, 'serve', ...args], { stdio: ['ignore', 'pipe', 'inherit'] })
  t.teardown(() => void child.kill('SIGKILL'))
  const exit = new Promise<number | null>((done) => child.on('close', (code) => done(code)))
  const lines: Line[] = []
  const port = await new Promise<number>((found) => {
    let rest = ''
    child.stdout.on('data', (bytes: Buffer) => {
      const parts = (rest + bytes.toString()).split('\n')
      rest = parts.pop()!
      for (const part of parts) {
        const line = JSON.parse(part) as Line
        lines.push(line)
        if (line.msg === 'serving') found(line.port!)
      }
    })
    void exit.then(() => found(0))
  })
  return { child, lines, port, exit }
}

test('help: the command lists its verbs, a verb its flags', (t) => {
  const overview = zoospec('--help')
  t.is(overview.status, 0)
  for (const verb of [
    'serve',
    'configuration',
    'diagrams',
    'trace check',
    'check',
    'replay',
    'diff',
    'mutate',
  ]) {
    t.regex(overview.stdout, new RegExp(`^  ${verb} `, 'm'))
  }
  const { status, stdout } = zoospec('serve', '--help')
  t.is(status, 0)
  for (const flag of ['--client-port N', '--data-dir D', '--trace FILE']) t.true(stdout.includes(flag))
})

test('an unknown verb or flag is rejected with a suggestion', (t) => {
  const verb = zoospec('sreve')
  t.is(verb.status, 2)
  t.regex(verb.stderr, /sreve.*serve\?\n\nusage: zoospec /)
  const flag = zoospec('serve', '--datadir', '/tmp/x')
  t.is(flag.status, 2)
  t.regex(flag.stderr, /^unknown flag --datadir; did you mean --data-dir\?\n\nusage: zoospec serve/)
  t.regex(zoospec('serve', '--client-port').stderr, /^--client-port needs a value: N/)
  t.regex(zoospec('serve', 'a.cfg', 'b.cfg').stderr, /^unexpected argument "b.cfg"/)
})

onPosix(test)(
  'serve: names its data folder, serves, and leaves with 0 on SIGTERM, with everything kept',
  async (t) => {
    const data = temporaryFolder(t)
    const first = await serve(t, '--client-port', '0', '--data-dir', data)
    t.true(first.lines.some((line) => JSON.stringify(line).includes(`"data":"${data}"`)))
    const client = await connectClient({ port: first.port })
    await client.request({ op: 'create', path: '/kept', data: Buffer.from('x'), acl: openAcl, flags: 0 })
    first.child.kill('SIGTERM')
    await client.closed
    t.is(await first.exit, 0)
    t.deepEqual(
      first.lines.slice(-4).map(({ msg }) => msg),
      ['signal received', 'stopping', 'closing the connections of all clients', 'stopped'],
    )
    const second = await serve(t, '--client-port', '0', '--data-dir', data)
    const again = await connectClient({ port: second.port })
    const reply = await again.request({ op: 'getData', path: '/kept', watch: false })
    t.true(reply.result?.op === 'getData' && Buffer.from(reply.result.data!).toString() === 'x')
    second.child.kill('SIGINT')
    t.is(await second.exit, 0)
  },
)

onPosix(test)('serve: flags override zoo.cfg, and its ignored lines are warned about', async (t) => {
  const data = temporaryFolder(t)
  const file = join(data, 'zoo.cfg')
  writeFileSync(
    file,
    'dataDir=/nonexistent/zoospec\nclientPort=1\nclientPortAddress=127.0.0.1\ngroup.1=1:2\n',
  )
  const { lines, port, child, exit } = await serve(t, file, '--client-port=0', '--data-dir', data)
  t.true(port > 1)
  t.true(lines.some(({ level, msg }) => level === 40 && msg.startsWith(`${file}:4: group.1 is ignored`)))
  child.kill()
  t.is(await exit, 0)
})

onPosix(test)('serve: a signal at the moment of `serving` stops it cleanly', (t) => {
  const signals = `import fs from 'node:fs'
    const { writeSync } = fs
    fs.writeSync = (file, text, ...rest) => {
      if (String(text).includes('"serving"')) process.kill(process.pid)
      return writeSync(file, text, ...rest)
    }
    process.getBuiltinModule('node:module').syncBuiltinESMExports()`
  const preload = ['--import', `data:text/javascript,${encodeURIComponent(signals)}`]
  const args = [...preload, cliPath, 'serve', '--client-port=0', '--data-dir', temporaryFolder(t)]
  const { status, stdout } = runNode(args, { timeout: 60_000, killSignal: 'SIGKILL' })
  t.is(status, 0)
  t.regex(stdout, /"serving"[^]*"signal received"[^]*"stopped"/)
})

test('serve: an address that is not one of this machine is named with its line', (t) => {
  const data = temporaryFolder(t)
  const file = join(data, 'zoo.cfg')
  writeFileSync(file, `dataDir=${withSlashes(data)}\nclientPortAddress=no.such.host.invalid\n`)
  const { status, stderr, stdout } = zoospec('serve', file)
  t.is(status, 1)
  t.true(
    `${stdout}${stderr}`.includes(
      `${JSON.stringify(file).slice(1, -1)}:2: clientPortAddress must be an address of this machine`,
    ),
  )
})

test('serve: an error is one line and exit code 1', async (t) => {
  const data = temporaryFolder(t)
  const file = join(data, 'zoo.cfg')
  writeFileSync(file, 'dataDir=/d\ntickTime=never\n')
  const wrong = zoospec('serve', file)
  t.is(wrong.status, 1)
  t.regex(wrong.stdout, /zoo\.cfg:2: tickTime is \\"never\\"; expected a whole number/)
  t.is(wrong.stdout.trim().split('\n').length, 1)
  t.regex(zoospec('serve', join(data, 'missing.cfg')).stdout, /missing\.cfg can't be read/)
  const { port } = await serve(t, '--client-port', '0', '--data-dir', join(data, 'one'))
  const taken = zoospec('serve', '--client-port', String(port), '--data-dir', join(data, 'two'))
  t.is(taken.status, 1)
  t.regex(taken.stdout, /EADDRINUSE.*the port is in use/)
})

onPosix(test)(
  'serve --trace writes a trace that trace check accepts; a modified one is rejected',
  async (t) => {
    const data = temporaryFolder(t)
    const file = join(data, 'trace.ndjson')
    const { child, port, exit } = await serve(t, '--client-port', '0', '--data-dir', data, '--trace', file)
    const client = await connectClient({ port })
    await client.request(create('/a'))
    await client.request({ op: 'exists', path: '/a', watch: false })
    await client.close()
    child.kill()
    await exit
    const accepted = zoospec('trace', 'check', file)
    t.is(accepted.status, 0, accepted.stdout)
    t.regex(accepted.stdout, /^accepted: \d+ events/)
    const text = readFileSync(file, 'utf8')
    t.true(text.includes('"numChildren":0'))
    writeFileSync(file, text.replace('"numChildren":0', '"numChildren":7'))
    const rejected = zoospec('trace', 'check', file)
    t.is(rejected.status, 1, rejected.stdout)
    t.regex(rejected.stdout, /^rejected at event \d+/)
    t.is(zoospec('trace', 'check', join(data, 'missing')).status, 2)
  },
)

onPosix(test)('a reader that has read enough ends the command quietly', (t) => {
  const path = JSON.stringify(cliPath)
  for (const verb of ['configuration', 'check --help', '--help']) {
    const data = temporaryFolder(t)
    const line = `set -o pipefail; ${JSON.stringify(process.execPath)} ${path} ${verb} | head -c 1 >${data}/read; echo "status $?"`
    const { stdout, stderr } = spawnSync('bash', ['-c', line], {
      cwd: data,
      encoding: 'utf8',
      timeout: 60_000,
    })
    t.is(stdout, 'status 0\n', verb)
    t.is(stderr, '', verb)
  }
})

onPosix(test)('a verb whose reader has left exits with 0 only if it has passed, or only prints', (t) => {
  const status = (args: string) =>
    spawnSync(
      'bash',
      ['-c', `"$0" "$1" ${args} 2>&1 | true; echo \${PIPESTATUS[0]}`, process.execPath, cliPath],
      {
        encoding: 'utf8',
        timeout: 60_000,
      },
    ).stdout.trim()
  t.is(status('configuration missing.cfg'), '1')
  t.is(status('log verify missing'), '2')
  t.is(status('proxy --target 127.0.0.1:1'), '141')
  t.is(status('traces --model session'), '0')
})

test('on an older Node.js, a command says which version it needs', (t) => {
  const older = `data:text/javascript,Object.defineProperty(process.versions,'node',{value:'24.1.0'})`
  const { status, stderr } = runNode(['--import', older, cliPath, 'serve'])
  t.is(status, 2)
  t.regex(stderr, /^zoospec needs Node\.js 26 or later, but .* is 24\.1\.0; [^\n]*\n$/)
})
