/** `zoospec ensemble` as a process: it serves and reports its leader, and a client keeps its session when the leader is killed. */
// runner: alone
import test from 'ava'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { CreateMode, ErrorCode } from '../../spec/vocabulary/index.js'
import { firstOfFreePorts } from '../../src/base/io/free-ports.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import type { Client } from '../../src/client/recording-client.js'
import { createServer } from 'node:net'
import { cliPath, runNode } from '../support/cli.js'
import { create } from '../support/requests.js'

/** A client of whichever server takes it. */
async function anyClient(ports: readonly number[], hello = {}): Promise<Client> {
  for (const end = Date.now() + 60_000; ; await new Promise((resolve) => setTimeout(resolve, 50))) {
    for (const port of ports) {
      const client = await connectClient({ port, timeOut: 20_000, ...hello }).catch(() => undefined)
      if (client !== undefined) return client
    }
    if (Date.now() > end) throw new Error('nobody serves')
  }
}

test.serial(
  'ensemble: three servers, whose leader is killed again and again; sessions and ephemerals live on',
  async (t) => {
    t.timeout(180_000)
    const first = await firstOfFreePorts(3, 20_000 + (process.pid % 10_000))
    const ports = [first, first + 1, first + 2]
    const child = spawn(process.execPath, [
      cliPath,
      'ensemble',
      '3',
      '--client-port',
      String(first),
      '--kill-leader-every',
      '3s',
    ])
    let said = ''
    child.stdout.on('data', (bytes: Buffer) => (said += bytes.toString()))
    const ended = new Promise<number | null>((resolve) => child.once('close', resolve))
    t.teardown(() => void child.kill('SIGKILL'))
    const client = await anyClient(ports)
    const { sessionId, passwd } = client
    const created = await client.request(create('/mine', CreateMode.ephemeral))
    t.is(created.err, ErrorCode.Ok)
    while (!/killing leader \d[^]*leads, epoch 2/.test(said)) {
      await new Promise((resolve) => setTimeout(resolve, 100))
      if (child.exitCode !== null) t.fail(said)
    }
    const [, folder] = /server 1 starts: .*, data in (.*)/.exec(said)!
    t.regex(readFileSync(`${folder}/zoo.cfg`, 'utf8'), /^admin\.enableServer=false$/m)
    t.notRegex(said, /http:/)
    client.destroy()
    const again = await anyClient(ports, { sessionId, passwd })
    t.is(again.sessionId, sessionId)
    t.is((await again.request({ op: 'exists', path: '/mine', watch: false })).err, ErrorCode.Ok)
    again.destroy()
    child.kill('SIGTERM')
    t.is(await ended, 0)
    t.regex(said, /server 3 starts: client port 127\.0\.0\.1:\d+, data in /)
    t.regex(said, /connect to 127\.0\.0\.1:\d+,127\.0\.0\.1:\d+,127\.0\.0\.1:\d+; Ctrl-C stops all servers/)
    t.regex(said, /stopping all servers\n$/)
  },
)

test.serial('ensemble: a server whose port is in use reports it, and the others continue', async (t) => {
  const first = await firstOfFreePorts(3, 20_000 + (process.pid % 10_000))
  const other = createServer().listen(first + 1, '127.0.0.1')
  t.teardown(() => other.close())
  const child = spawn(process.execPath, [cliPath, 'ensemble', '3', '--client-port', String(first)])
  let said = ''
  for await (const bytes of child.stdout)
    if (/server 2 exited:[^]* leads/.test((said += String(bytes)))) child.kill()
  t.regex(said, new RegExp(`server 2 exited: .*EADDRINUSE.*${first + 1}.*choose another --client-port`))
})

test.serial('ensemble: no server outlives the command when nobody reads its output', async (t) => {
  const child = spawn(process.execPath, [cliPath, 'ensemble', '1'], { stdio: ['ignore', 'pipe', 'inherit'] })
  const ended = new Promise((resolve) => child.once('close', resolve))
  const [line] = (await once(child.stdout, 'data')) as [Buffer]
  const [, port = '', folder = ''] = /127\.0\.0\.1:(\d+), data in (\S+)\/1$/m.exec(line.toString())!
  child.stdout.destroy()
  await ended
  t.false(existsSync(folder))
  t.is(await firstOfFreePorts(1, Number(port)), Number(port))
})

test.serial(
  'ensemble: the admin servers listen from --admin-port on, and not on the ports of clients',
  async (t) => {
    const first = await firstOfFreePorts(4, 20_000 + (process.pid % 10_000))
    const args = (admin: number) => [
      cliPath,
      'ensemble',
      '2',
      `--client-port=${first}`,
      `--admin-port=${admin}`,
    ]
    const { status, stderr } = runNode(args(first + 1), { timeout: 30_000 })
    t.is(status, 2)
    t.regex(stderr, /^--admin-port \d+ overlaps --client-port \d+; expected ports that are at least 2 apart/)
    const child = spawn(process.execPath, args(first + 2))
    t.teardown(() => void child.kill('SIGKILL'))
    let said = ''
    for await (const bytes of child.stdout) {
      if (child.killed || !/ leads, .* follows/.test((said += String(bytes)))) continue
      for (const sid of [1, 2]) {
        const answer = await fetch(`http://127.0.0.1:${first + 1 + sid}/commands/configuration`)
        t.like(await answer.json(), { server_id: sid })
      }
      child.kill()
    }
    t.true(said.includes(`watch them at http://127.0.0.1:${first + 2}/`), said)
  },
)
