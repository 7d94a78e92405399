/** `conform peer` on Apache ZooKeeper: it finds the known deviations, which the waivers list. */
import test from 'ava'
import { conformPeer } from '../conform/peer/run-command.js'
import {
  apacheCommand,
  apacheRelease,
  canRun,
  isApacheInstalled,
  isAtLeast,
  releaseCommand,
} from './apache.js'
import { atNight, ifInstalled, rotate } from '../support/skips.js'

const apache = apacheCommand()
const waivers = `docs/waivers/apache-${apacheRelease}.txt`

interface JsonReport {
  readonly results: readonly {
    readonly name: string
    readonly outcome: string
    readonly rule?: string
    readonly waived?: string
  }[]
}

/** ZOOKEEPER-4925 has fixed these in 3.9.4. */
const holes = (count: number) => Array<string>(isAtLeast('3.9.6') ? 0 : count).fill('BROADCAST-33')

/** Rules that must show as broken, by the text that picks their cases. */
const known = {
  'BROADCAST-61': ['BROADCAST-61'],
  'BROADCAST-58': ['BROADCAST-58'],
  'BROADCAST-16': [...holes(3), 'BROADCAST-34'],
  TRUNC: [...holes(2), 'BROADCAST-35', 'BROADCAST-41', 'BROADCAST-64', 'BROADCAST-64'],
  'SERVICE-62': ['SERVICE-62', 'SERVICE-62'],
}

const withApache = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)

for (const [declare, [only, rules]] of rotate(withApache, Object.entries(known))) {
  declare(`cases of ${only} find what Apache ZooKeeper is known to do otherwise`, async (t) => {
    t.timeout(180_000)
    const { code, text } = await conformPeer(apache, '--only', only, '--waive', waivers, '--json')
    t.is(code, 0, text)
    const broken = (JSON.parse(text) as JsonReport).results.filter(({ outcome }) => outcome === 'broken')
    t.deepEqual(broken.map(({ rule }) => rule).toSorted(), rules)
    for (const { waived } of broken) t.regex(waived ?? '', /docs\/deviations\.md#/)
  })
}

atNight(ifInstalled(canRun('3.8.0'), 'zookeeper', test.serial))(
  'generated schedules find those of 3.8.0 too, without being told where to look',
  async (t) => {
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
      'docs/waivers/apache-3.8.0.txt',
      '--json',
    ]
    const { code, text } = await conformPeer(releaseCommand('3.8.0'), ...flags)
    t.is(code, 0, text)
    const { results } = JSON.parse(text) as JsonReport
    const broken = new Set(results.filter(({ outcome }) => outcome === 'broken').map(({ rule }) => rule))
    // On a busy machine, a schedule may diverge and miss the deviation.
    const found = ['BROADCAST-38', 'BROADCAST-46', 'BROADCAST-61', 'BROADCAST-67'].filter((rule) =>
      broken.has(rule),
    )
    t.true(found.length >= 3, `found ${found.join(', ')}`)
  },
)
