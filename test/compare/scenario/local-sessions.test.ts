/** The scenarios of local sessions on a leader and on a follower. */
import test from 'ava'
import { differencesOn, superDigest } from '../../support/local-session-scenarios.js'
import { Members } from '../../support/members.js'

for (const isUpgrading of [false, true])
  test(`SESSION-90, ${isUpgrading ? 'SESSION-96' : 'SESSION-97'}: local sessions on a leader and a follower have the recorded output`, async (t) => {
    const config = { localSessionsEnabled: true, localSessionsUpgradingEnabled: isUpgrading, superDigest }
    const { servers } = await Members.serving(t, 2, { config, steered: true })
    for (const { port, mode } of servers.values())
      t.deepEqual(await differencesOn(port, { isUpgrading, isLeader: mode === 'leading' }), [])
  })
