/** Programs of the manual end by SIGTERM, with and without ZooKeeper: "Shutting down" of `docs/client.md`, and `docs/examples/mail-service.mjs`. */
// runner: large
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import test from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { Relay } from '../support/relay.js'
import { onPosix } from '../support/skips.js'

class Program {
  private output = ''
  private readonly child: ChildProcess
  private readonly ended: Promise<unknown[]>

  constructor(...args: readonly string[]) {
    this.child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
    this.child.stdout!.on('data', (bytes: Buffer) => (this.output += bytes.toString()))
    this.ended = once(this.child, 'close')
  }

  async until(line: RegExp): Promise<void> {
    while (!line.test(this.output)) await once(this.child.stdout!, 'data')
  }

  /** @returns what has been printed last, and the exit code */
  async end(): Promise<readonly [string | undefined, unknown]> {
    this.child.kill('SIGTERM')
    const [code] = await this.ended
    return [this.output.trimEnd().split('\n').at(-1), code]
  }
}

const outages: Readonly<Record<string, (relay: Relay) => void>> = {
  'ZooKeeper works': () => {},
  'no server answers': (relay) => void ((relay.isSilent = true), relay.cut()),
  'the network loses everything': (relay) => void (relay.isSilent = true),
}
/** Two thirds of a session's timeout, and a busy machine. */
const maxEnd = 25_000

for (const [outage, begin] of Object.entries(outages)) {
  onPosix(test)(`the manual's program ends by SIGTERM while ${outage}`, async (t) => {
    await using server = await startServer()
    await using relay = await Relay.to(server.port)
    const [, text = ''] = /^```js file=shutdown.mjs\n([^]*?)^```$/m.exec(
      readFileSync('docs/client.md', 'utf8'),
    )!
    const endless = text.replace('127.0.0.1:2181', relay.address).replace('sleep(100,', 'sleep(1e9,')
    const program = new Program('--input-type=module', '-e', endless)
    await program.until(/^works$/m)
    begin(relay)
    const from = Date.now()
    t.deepEqual(await program.end(), ['ended', 0])
    t.true(Date.now() - from < maxEnd)
  })

  onPosix(test)(`the processes of the example share the work, and end by SIGTERM while ${outage}`, async (t) => {
    await using server = await startServer()
    await using relay = await Relay.to(server.port)
    await using client = await connect(server.address)
    const processes = ['a', 'b'].map(
      (name) => new Program('docs/examples/mail-service.mjs', relay.address, name),
    )
    await Promise.all(processes.map((each) => each.until(/^workers: a, b$/m)))
    await client.create('/mail/settings', '{ "pause": 10 }')
    await Promise.all(processes.map((each) => each.until(/^pause: 10\n[^]*^sent by all: /m)))
    begin(relay)
    const from = Date.now()
    t.deepEqual(await Promise.all(processes.map((each) => each.end())), Array(2).fill(['ended', 0]))
    t.true(Date.now() - from < maxEnd)
    if (outage === 'ZooKeeper works') t.deepEqual((await client.getChildren('/mail/workers')).children, [])
  })
}
