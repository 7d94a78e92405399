/** The conformance cases on Apache ZooKeeper: it passes all but those that docs/waivers lists. */
import { join } from 'node:path'
import test from 'ava'
import type { Asked } from '../../spec/service/service-events.js'
import { parentOf } from '../../spec/tree/paths.js'
import { conformArguments } from '../support/conform-cases.js'
import { findRoot } from '../../src/base/io/read-rules.js'
import { type Case, serverActionsOf, serversOf } from '../../src/conform/suite/case.js'
import { superDigest } from '../../src/conform/suite/target/configured.js'
import { runSuite } from '../../src/conform/suite/run/run-suite.js'
import { waiverOf } from '../../src/conform/suite/verdict.js'
import { ensembleProvider } from '../../src/server/config/settings/server-settings.js'
import { apacheRelease, isApacheInstalled, startApache } from './apache.js'
import { isNight, sampleOf } from '../support/runs.js'
import { skipMissing } from '../support/skips.js'

const sampledCombinations = 105

/** ACL-61, SERVICE-22: Apache's answer to a write depends on whether it has applied a concurrent `setACL` or `closeSession`. */
function dependsOn(request: Asked, pending: Asked): boolean {
  if (request.op === 'multi') return request.ops.some((part) => dependsOn(part, pending))
  if (pending.op === 'closeSession') return request.op === 'delete'
  if (pending.op !== 'setACL') return false
  if ('flags' in request || request.op === 'delete') return parentOf(request.path) === pending.path
  return (
    (request.op === 'setData' || request.op === 'setACL' || request.op === 'check') &&
    request.path === pending.path
  )
}

const racesInApache = ({ steps }: Case): boolean =>
  steps.some(({ commands }) => {
    const sent = commands.filter((each) => each.type === 'request')
    return sent.some((pending, at) =>
      sent.some(
        ({ client, request }, place) =>
          (place > at || client !== pending.client) && dependsOn(request, pending.request),
      ),
    )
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
    const combinations = eligible.slice(written.length)
    const chosen = [
      ...written,
      ...sampleOf(combinations, Math.floor(combinations.length / sampledCombinations)),
    ].filter(({ destructive }) => destructive === undefined)
    t.log(`${chosen.length} cases; ${cases.length - eligible.length} with a race are left to the night`)
    // Writes outside the suite's znode do no harm to this server.
    const { results } = await runSuite(addresses, chosen, {
      ...options,
      destructive: true,
      replyTimeout: 60_000,
    })
    for (const result of results) {
      const { case: one, outcome, deviation, why, transcript } = result
      const needsMore = serverActionsOf(one).length > 0 || serversOf(one) > 1
      if (outcome === 'skipped') t.true(needsMore, `${one.name}: ${why}`)
      if (outcome !== 'failed') continue
      const isRace = /^pending-(acl|close)-ignored$/.test(deviation!.code ?? '')
      if (isRace && racesInApache(one)) t.log(`lost a race: ${one.name}`)
      else if (isRace || waiverOf(result, waivers) === undefined)
        t.fail(`${one.name}\n${transcript.join('\n')}\n${deviation!.why}`)
    }
  })
}
