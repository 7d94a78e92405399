/** `conform peer` finds the mistakes of mutants of zoospec's server, and names their rules. */
// runner: alone
import test from 'ava'
import { conformPeerWith } from '../../../src/cli/conform-peer/conform-peer-command.js'
import { peerMutants } from '../../../tools/mutants/list/peers.js'
import { runCliCommand } from '../../support/output.js'
import { rotate } from '../../support/skips.js'
import { mutatedServer } from '../mutated-server.js'

const conformPeer = (launch: string, ...flags: string[]) =>
  runCliCommand((output) => conformPeerWith(['--launch', launch, ...flags], output), 'all')

for (const [declare, mutant] of rotate(test.serial, peerMutants, 4))
  declare(`a case finds ${mutant.id} as a violation of ${mutant.rules[0]}`, async (t) => {
    t.timeout(120_000)
    const { code, text } = await conformPeer(
      await mutatedServer(t, mutant),
      '--only',
      mutant.only,
      '--details',
    )
    t.is(code, 1, text)
    t.regex(text, new RegExp(`^  rule +${mutant.rules[0]}:`, 'm'))
  })

const scenarios = [
  ['old-quorum-commits-members', 'old-quorum-only', 4, /RECONFIGURATION-21\n.*no quorum of \{3 4\}/],
  ['second-change-while-pending', 'two-changes-pending', 3, /RECONFIGURATION-11\n.*\{2 3\} are pending/],
] as const

for (const [declare, [id, scenario, servers, found]] of rotate(test.serial, scenarios, 2))
  declare(`--real finds ${id} with ${scenario}.txt`, async (t) => {
    t.timeout(120_000)
    const launch = await mutatedServer(
      t,
      peerMutants.find((mutant) => mutant.id === id)!,
    )
    const flags = ['--real', `${servers}`, '--scenario', `docs/bugs/${scenario}.txt`]
    const { code, text } = await conformPeer(launch, ...flags)
    t.is(code, 1, text)
    t.regex(text, found)
  })
