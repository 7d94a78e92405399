/** The scenarios of local sessions on Apache's servers and ours, in one ensemble: each kind leads once and follows once. */
import test from 'ava'
import { differencesOn, superDigest } from '../support/local-session-scenarios.js'
import { isApacheInstalled } from './apache.js'
import { type Kind, MixedEnsemble } from './mixed-ensemble.js'
import { ifInstalled } from '../support/skips.js'

const ensembles: readonly { readonly kinds: readonly Kind[]; readonly isUpgrading: boolean }[] = [
  { kinds: ['zoospec', 'apache'], isUpgrading: true },
  { kinds: ['apache', 'zoospec'], isUpgrading: false },
]

const run = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)
for (const { kinds, isUpgrading } of ensembles)
  run(
    `SESSION-90, ${isUpgrading ? 'SESSION-96' : 'SESSION-97'}: ${kinds.join(' and ')} do what is recorded of local sessions`,
    async (t) => {
      t.timeout(120_000)
      const ensemble = await MixedEnsemble.of(kinds, [
        'localSessionsEnabled=true',
        `localSessionsUpgradingEnabled=${isUpgrading}`,
        `DigestAuthenticationProvider.superDigest=${superDigest}`,
      ])
      t.teardown(() => ensemble.stop())
      ensemble.startAll()
      const leader = await ensemble.untilServing(...ensemble.sids)
      for (const sid of ensemble.sids)
        t.deepEqual(
          await differencesOn(ensemble.clientPort(sid), { isUpgrading, isLeader: sid === leader }),
          [],
        )
    },
  )
