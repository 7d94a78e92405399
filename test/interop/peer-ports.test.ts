/** `conform peer` on Apache ZooKeeper: it finds the known deviations, which the waivers list. */
import test from 'ava'
import { conformPeer } from '../conform/peer/run-verb.js'
import { apacheCommand, isApacheInstalled } from './apache.js'
import { atNight, ifInstalled, rotate } from '../support/skips.js'

const apache = apacheCommand()
const waivers = 'docs/waivers/apache-3.8.0-peers.txt'

interface Told {
  readonly results: readonly {
    readonly name: string
    readonly outcome: string
    readonly rule?: string
    readonly waived?: string
  }[]
}

/** Rules that must show as broken, by the text that picks their cases. */
const known = {
  'BROADCAST-61': ['BROADCAST-61'],
  'BROADCAST-58': ['BROADCAST-58'],
  'BROADCAST-16': ['BROADCAST-33', 'BROADCAST-33', 'BROADCAST-33', 'BROADCAST-34'],
  TRUNC: ['BROADCAST-33', 'BROADCAST-33', 'BROADCAST-35', 'BROADCAST-41', 'BROADCAST-64', 'BROADCAST-64'],
  'SERVICE-62': ['SERVICE-62', 'SERVICE-62'],
}

const withApache = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)

for (const [declare, [only, rules]] of rotate(withApache, Object.entries(known))) {
  declare(`cases of ${only} find what Apache ZooKeeper is known to do otherwise`, async (t) => {
    t.timeout(180_000)
    const { code, text } = await conformPeer(apache, '--only', only, '--waive', waivers, '--json')
    t.is(code, 0, text)
    const broken = (JSON.parse(text) as Told).results.filter(({ outcome }) => outcome === 'broken')
    t.deepEqual(broken.map(({ rule }) => rule).toSorted(), rules)
    for (const { waived } of broken) t.regex(waived ?? '', /docs\/findings\.md#/)
  })
}

atNight(withApache)('generated schedules find it too, without being told where to look', async (t) => {
  t.timeout(540_000)
  const flags = [
    '--only',
    'ELECTION-20',
    '--walks',
    '13',
    '--seed',
    '2',
    '--shorten',
    '0',
    '--waive',
    waivers,
    '--json',
  ]
  const { code, text } = await conformPeer(apache, ...flags)
  t.is(code, 0, text)
  const { results } = JSON.parse(text) as Told
  const broken = new Set(results.filter(({ outcome }) => outcome === 'broken').map(({ rule }) => rule))
  // On a busy machine, a schedule may diverge and miss the deviation.
  const found = ['BROADCAST-38', 'BROADCAST-46', 'BROADCAST-61', 'BROADCAST-67'].filter((rule) =>
    broken.has(rule),
  )
  t.true(found.length >= 3, `found ${found.join(', ')}`)
})
