/** `conform peer` on zoospec's own server. */
// runner: alone
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { runSchedules } from '../../../src/conform/peer/schedules/run-schedules.js'
import { firstOfFreePorts } from '../../../src/base/io/free-ports.js'
import { temporaryFolder } from '../../support/folders.js'
import { conformPeer, launches, zoospec } from './run-command.js'
import { rotate } from '../../support/skips.js'

// All of them are run by the command without --only; these are a third, so that the tests stay short.
test.serial('zoospec passes the cases of synchronization', async (t) => {
  t.timeout(300_000)
  const { code, text } = await conformPeer(zoospec, '--only', 'NEWLEADER')
  t.is(code, 0, text)
  t.regex(text, /: conformant\. \d+ cases passed, 0 failed, 0 skipped/)
})

test.serial('zoospec passes the cases of a leader', async (t) => {
  t.timeout(300_000)
  const { code, text } = await conformPeer(zoospec, '--only', 'a leader')
  t.is(code, 0, text)
  t.regex(text, /: conformant\. \d+ cases passed, 0 failed, 0 skipped/)
})

test.serial('a case of several logs is skipped if the server writes only one', async (t) => {
  t.timeout(300_000)
  const only = ['--only', 'proposals from several logs']
  t.regex((await conformPeer(zoospec, ...only)).text, /1 case passed, 0 failed, 0 skipped/)
  const withOneLog = `echo snapCount=100000 >> {config}; ${zoospec}`
  const { code, text } = await conformPeer(withOneLog, ...only)
  t.is(code, 2, text)
  t.regex(text, /with snapCount=10, the server wrote no further logs in time/)
})

test.serial('zoospec passes generated schedules', async (t) => {
  t.timeout(300_000)
  // With short ticks, a busy machine can be too slow for a verdict, and the schedule is skipped.
  const flags = ['--only', 'ELECTION-20', '--walks', '2', '--seed', '7', '--tick-time', '2000']
  const { code, text } = await conformPeer(zoospec, ...flags)
  t.is(code, 0, text)
  t.regex(text, /: conformant\. 3 cases passed, 0 failed, 0 skipped/)
})

test.serial('a schedule is the same alone as after the earlier ones of its seed', async (t) => {
  t.timeout(300_000)
  const options = { command: zoospec, tickTime: 200, replyTimeout: 60_000, atOnce: 2, seed: 7 }
  const [first, second] = await runSchedules({ ...options, schedules: 2 })
  const [alone] = await runSchedules({ ...options, schedules: 1, skipped: 1 })
  t.notDeepEqual(first!.steps, second!.steps)
  t.deepEqual([alone!.case.name, alone!.steps], ['schedule 2 of seed 7', second!.steps])
})

test.serial('all members get ports of the chosen range, case after case', async (t) => {
  t.timeout(300_000)
  const copies = join(temporaryFolder(t), 'configurations')
  const first = await firstOfFreePorts(15, 10_000 + 15 * (process.pid % 100))
  const flags = ['--only', 'ELECTION-13', '--ports', `${first}-${first + 14}`]
  const { code, text } = await conformPeer(`cat {config} >> ${copies}; ${zoospec}`, ...flags)
  t.is(code, 0, text)
  const lines = readFileSync(copies, 'utf8').match(/^(clientPort|server\.[15])=.*/gm)
  const ofCase = [
    `clientPort=${first + 6}`,
    `server.1=127.0.0.1:${first + 1}:${first + 2}`,
    `server.5=127.0.0.1:${first + 13}:${first + 14}`,
  ]
  t.deepEqual(lines?.toSorted(), [...ofCase, ...ofCase].toSorted())
})

for (const [declare, habit] of rotate(test.serial, ['closes', 'waits']))
  declare(`BROADCAST-65: a looking server whose port is open passes: ${habit}`, async (t) => {
    t.timeout(300_000)
    const command = `${launches('test/conform/peer/open-port-server.js')} ${habit} {config}`
    for (const rule of ['ELECTION-47, ELECTION-36', 'BROADCAST-62', 'BROADCAST-65', 'BROADCAST-68']) {
      const { code, text } = await conformPeer(command, '--only', rule)
      t.is(code, 0, text)
    }
  })

test.serial('the output of a failed command is reported', async (t) => {
  const { code, text } = await conformPeer('echo "no such file" >&2; exit 1', '--only', 'ELECTION-20')
  t.is(code, 2)
  t.regex(text, /the server that the command starts exits; it printed:\nno such file/)
  await t.throwsAsync(conformPeer('true', '--only', 'NOSUCH-1'), { message: /no case has "NOSUCH-1"/ })
})
