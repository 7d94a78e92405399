/** The conformance cases on Apache ZooKeeper: it passes all but those that docs/waivers lists. */
import { join } from 'node:path'
import test from 'ava'
import { writes } from '../../spec/service/serve-requests.js'
import { conformArguments } from '../../src/cli/conform/conform-arguments.js'
import { findRoot } from '../../src/base/io/read-rules.js'
import { type Case, serverActionsOf, serversOf } from '../../src/conform/suite/case.js'
import { superDigest } from '../../src/conform/suite/target/configured.js'
import { runSuite } from '../../src/conform/suite/run-suite.js'
import { waiverOf } from '../../src/conform/suite/verdict.js'
import { ensembleProvider } from '../../src/server/config/settings/server-settings.js'
import { apacheRelease, isApacheInstalled, startApache } from './apache.js'
import { isNight, sampleOf } from '../support/runs.js'
import { skipMissing } from '../support/skips.js'

/** ACL-61, SERVICE-22: Apache's answer to a write depends on whether it has applied a concurrent `setACL` or `closeSession`. */
const racesInApache = ({ steps }: Case): boolean =>
  steps.some(({ commands }) => {
    const ops = commands.flatMap((each) => (each.type === 'request' ? [each.request.op] : []))
    if (ops.includes('closeSession') && (ops.includes('delete') || ops.includes('multi'))) return true
    return ops.includes('setACL') && ops.filter((op) => op !== 'malformed' && writes.has(op)).length > 1
  })

if (!isApacheInstalled) {
  skipMissing('cases', 'zookeeper')
} else {
  test(`Apache ZooKeeper ${apacheRelease} breaks no rule in any case, but for those of its waivers`, async (t) => {
    const known = [
      'enforceQuota=true',
      'ensembleAuthName=zoospec',
      `DigestAuthenticationProvider.superDigest=${superDigest}`,
    ]
    const interval = 'znode.container.checkIntervalMs=300'
    const apache = await startApache(
      undefined,
      [
        'maxClientCnxns=0',
        'extendedTypesEnabled=true',
        'tickTime=500',
        `authProvider.1=${ensembleProvider}`,
        ...known,
      ],
      [`-D${interval}`],
    )
    t.teardown(() => apache.stop())
    const configured = ['--configured', [...known, interval].join(',')]
    const file = join(findRoot(), 'docs', 'waivers', `apache-${apacheRelease}.txt`)
    const { addresses, cases, waivers, options } = conformArguments([
      `127.0.0.1:${apache.port}`,
      ...['--waive', file],
      ...configured,
    ])
    const eligible = cases.filter((each) => isNight || !racesInApache(each))
    const written = eligible.filter(({ combination }) => combination === undefined)
    const chosen = [...written, ...sampleOf(eligible.slice(written.length), 10)]
    const { results } = await runSuite(addresses, chosen, { ...options, replyTimeout: 60_000 })
    for (const result of results) {
      const { case: one, outcome, deviation, why, transcript } = result
      const needsMore = one.destructive !== undefined || serverActionsOf(one).length > 0 || serversOf(one) > 1
      if (outcome === 'skipped') t.true(needsMore, `${one.name}: ${why}`)
      if (outcome !== 'broken') continue
      const isRace = /^pending-(acl|close)-ignored$/.test(deviation!.code ?? '')
      if (isRace && racesInApache(one)) t.log(`lost a race: ${one.name}`)
      else if (isRace || waiverOf(result, waivers) === undefined)
        t.fail(`${one.name}\n${transcript.join('\n')}\n${deviation!.why}`)
    }
  })
}
