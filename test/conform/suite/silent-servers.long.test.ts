/** Servers that don't answer: each gets a report, and its headline names the cause. */
// runner: alone
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { cliPath } from '../../support/cli.js'
import { type Faults, mistakes, startFaultyServer } from '../../support/faulty-server.js'
import { runConform } from './run-conform.js'
import { rotate } from '../../support/skips.js'

const servers: Readonly<Record<string, readonly [Faults, RegExp]>> = {
  'answers only the handshake': [
    { operations: [], others: 'unanswered' },
    /no reply to anything but the handshake/,
  ],
  'says nothing any more before the cases': [{ silentAfter: 3 }, /the server stopped responding/],
  'says nothing any more during the cases': [{ silentAfter: 700 }, /the server stopped responding/],
  'answers with xid 0': [{ alter: mistakes.xidZero }, /replies have wrong xids/],
  'leaves err out': [{ alter: mistakes.noErr }, /reply headers have an invalid err/],
  'answers create without a path': [
    { alter: mistakes.noPath },
    /the reply to create is truncated before path/,
  ],
  'answers by empty frames': [{ alter: mistakes.emptyReplies }, /the header of a reply/],
  'says that a list is longer than it is': [{ alter: mistakes.longList }, /the reply to getChildren/],
  'leaves the end of a multi out': [{ alter: mistakes.endlessMulti }, /the reply to multi/],
}

test.serial(
  'the command ends after its report, although a silent server keeps connections open',
  async (t) => {
    const server = await startFaultyServer({ silentAfter: 700 })
    t.teardown(() => server.stop())
    const command = spawn(
      process.execPath,
      [cliPath, 'conform', String(server.port), '--reply-timeout', '3'],
      {
        stdio: 'ignore',
      },
    )
    t.teardown(() => command.kill('SIGKILL'))
    const ended = once(command, 'exit')
    t.deepEqual(await Promise.race([ended, sleep(90_000, 'it runs on', { ref: false })]), [1, null])
  },
)

for (const [declare, [what, [faults, cause]]] of rotate(test.serial, Object.entries(servers), 4))
  declare(`a server that ${what} gets a report`, async (t) => {
    const server = await startFaultyServer(faults)
    t.teardown(() => server.stop())
    // This server can run all combinations without a multi, which take minutes on any server.
    const flags = faults.alter === mistakes.endlessMulti ? ['--except', 'combination'] : []
    // The server behind this one gets no requests, and closes its sessions after 10 s. The default timeout would race with that.
    if (faults.others === 'unanswered') flags.push('--reply-timeout', '4')
    const { code, text } = await runConform(String(server.port), ...flags)
    t.is(code, 1)
    t.regex(text.split('\n')[0]!, cause)
  })
