/** `conform peer --level`: each case belongs to one step of a member on its way. */
import test from 'ava'
import { conformPeerWith } from '../../../src/cli/conform-peer/conform-peer-command.js'
import { allPeerCases, casesOfLevel, peerLevels } from '../../../src/conform/peer/cases/index.js'
import { onPosix } from '../../support/skips.js'

test('the levels share all cases among them', (t) => {
  const names = peerLevels.flatMap((level) => casesOfLevel(level).map(({ name }) => name))
  t.deepEqual(names.toSorted(), allPeerCases.map(({ name }) => name).toSorted())
  t.true(casesOfLevel('leader').some(({ name }) => name.includes('passes on the writes that it got by SNAP')))
})

onPosix(test)('another level, or a text that a level lacks, is an error that names them', async (t) => {
  const run = (...flags: readonly string[]): Promise<number> =>
    conformPeerWith(['--launch', 'true', ...flags], undefined as never)
  await t.throwsAsync(run('--level', 'core'), {
    message: /--level is "core"; expected election, follower, leader/,
  })
  await t.throwsAsync(run('--level', 'election', '--only', 'TRUNC'), {
    message: /no case of level election has "TRUNC"/,
  })
})

onPosix(test)('too few --ports, and --walk without its seed or with cases, are errors', async (t) => {
  const refuses = (message: RegExp, ...flags: readonly string[]) =>
    t.throwsAsync(conformPeerWith(['--launch', 'true', ...flags], undefined as never), { message })
  for (const range of ['21000-21013', '21000', '65530-65560', '0-20'])
    await refuses(/expected a range of at least 15 ports/, '--ports', range)
  await refuses(/--walk needs the --seed/, '--walk', '2')
  await refuses(/--level can't be combined with --walk/, '--walk', '2', '--seed', '1', '--level', 'leader')
})
