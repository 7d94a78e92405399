/** The scenarios of local sessions on a leader and on a follower. */
import test from 'ava'
import { differencesOn, superDigest } from '../../support/local-session-scenarios.js'
import { Members } from '../../support/members.js'
import { until } from '../../support/until.js'

for (const isUpgrading of [false, true])
  test(`SESSION-90, ${isUpgrading ? 'SESSION-96' : 'SESSION-97'}: local sessions on a leader and a follower have the recorded output`, async (t) => {
    const config = { localSessionsEnabled: true, localSessionsUpgradingEnabled: isUpgrading, superDigest }
    const members = new Members(2, [], config)
    t.teardown(() => members.stopAll())
    await members.startAll()
    members.elect(2n, 1n)
    const servers = [...members.servers.values()]
    await until('both serve', () => servers.every(({ core }) => core !== undefined))
    for (const { port, mode } of servers)
      t.deepEqual(await differencesOn(port, { isUpgrading, isLeader: mode === 'leading' }), [])
  })
