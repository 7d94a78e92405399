/** No generated change of the abstract protocol is both proved and unsafe, and the search that says so can find a loss. */
// runner: alone
import { execFile, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import test from 'ava'
import { changedProtocol } from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { findLostWrite } from '../../../tools/check/proof/find-lost-write.js'
import { runNode } from '../../support/cli.js'
import { isNight, seed } from '../../support/runs.js'
import { ifInstalled, onPosix } from '../../support/skips.js'
import { withFakeZ3 } from './fake-z3.js'
import { mistakes } from './mistakes.js'

const tool = join(import.meta.dirname, '../../../tools/check/proof/try-changes.js')
const withZ3 = ifInstalled(spawnSync('z3', ['--version']).status === 0, 'z3', test.serial)

withZ3('no generated change that is proved loses a write', async (t) => {
  t.timeout(3_600_000)
  const count = isNight ? 300 : 4
  const { stdout } = await promisify(execFile)(process.execPath, [tool, `${count}`, `${seed}`])
  t.regex(stdout, /^proved +\d+ +0$/m)
  t.is(
    [...stdout.matchAll(/^\w+ +(\d+)/gm)].reduce((sum, [, changes]) => sum + Number(changes), 0),
    count,
  )
})

onPosix(test.serial)('a solver that proves everything is found out', (t) => {
  // The first change of this seed lets an epoch commit without a quorum.
  const { status, stdout } = runNode([tool, '1', '171'], withFakeZ3(t, 'echo unsat'))
  t.is(status, 1)
  t.regex(stdout, /^change 1 is proved, and loses a write:[^]*\n {2}commit\(/)
})

for (const [mistake, loss] of [
  ['a leader is behind its follower', /leader .* lacks/],
  ['the epoch is written before its history', /leader .* lacks/],
  ['quorums for a write and for an epoch are apart', /leader .* lacks/],
  ['acknowledgements outlive their connection', /no quorum has/],
  ['TRUNC cuts a commit, and the epoch forgets its commits', /no quorum has/],
] as const)
  test.serial(`the search loses a write if ${mistake}`, (t) => {
    t.regex(findLostWrite(changedProtocol(zab, mistakes[mistake]![0]), 1)?.at(-1) ?? '', loss)
  })
