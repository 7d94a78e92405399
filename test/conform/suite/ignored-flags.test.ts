/** `conform` warns about a flag that has no effect, or refuses it. */
import test from 'ava'
import * as peer from '../../../src/cli/conform-peer/conform-peer-syntax.js'
import { ignoredFlags, parseWithoutCases } from '../../../src/cli/conform/conform-arguments.js'
import { conformWith } from '../../../src/cli/conform/conform-verb.js'
import { type IgnoredFlag, warnOfIgnoredFlags } from '../../../src/cli/conform/ignored-flags.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { kept } from '../../support/output.js'

function findIgnored(own: readonly IgnoredFlag[], ...names: string[]): readonly string[] {
  const output = kept()
  warnOfIgnoredFlags(new Map(names.map((name) => [name, true])), own, output)
  return output.said().match(/(?<=^warning: --)\S+/gm) ?? []
}

test('conform warns about each flag without an effect, and about no other', (t) => {
  t.deepEqual(findIgnored(ignoredFlags, 'seed', 'details', 'json'), ['seed', 'details'])
  t.deepEqual(findIgnored(ignoredFlags, 'compare', 'class', 'details'), ['class', 'details'])
  t.deepEqual(findIgnored(ignoredFlags, 'launch', 'exec-kill', 'exec-start'), ['exec-kill', 'exec-start'])
  t.deepEqual(findIgnored(ignoredFlags, 'seed', 'minutes', 'class', 'details', 'exec-kill'), [])
  t.deepEqual(findIgnored(peer.ignoredFlags, 'seed', 'shorten'), ['seed', 'shorten'])
  t.deepEqual(findIgnored(peer.ignoredFlags, 'seed', 'shorten', 'walk'), [])
})

test('conform still runs after such a warning', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  const output = kept()
  t.is(await conformWith([server.address, '--only', 'created twice', '--seed', '5'], output), 0)
  t.regex(output.said(), /--seed has no effect without --minutes/)
})

test('--compare refuses the commands that would restart the wrong server', (t) => {
  const args = ['1', '--compare', '2', '--exec-kill', 'stop', '--exec-start', 'start']
  t.throws(() => parseWithoutCases(args), { message: /^--exec-kill can't be combined with --compare/ })
})
