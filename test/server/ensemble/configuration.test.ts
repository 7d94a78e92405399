/** The ensemble's configuration, compared with the spec's model, and its files beside `zoo.cfg`. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import * as fc from 'fast-check'
import type { Configuration as Members, Ensemble } from '../../../spec/broadcast/broadcast-types.js'
import { activate, activeOf, see, seeFirst, seenBy } from '../../../spec/broadcast/members.js'
import { silent } from '../../../src/base/platform/logger.js'
import { listsOnDisk } from '../../../src/server/io/disk/configuration-files.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { readConfigText } from '../../../src/server/config/dynamic-config.js'
import { configText } from '../../../src/server/config/ensemble-config.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import { Configuration } from '../../../src/server/ensemble/configuration.js'
import { LeaderConfiguration } from '../../../src/server/ensemble/leader-configuration.js'
import { currentMembership } from '../../../src/server/ensemble/membership.js'
import { temporaryFolder } from '../../support/folders.js'
import { logMessagesTo } from '../../support/loggers.js'

const ensemble = { forceSnapSync: false, committedLogLimit: 500, counterLimit: 0xffffffff }
const three = [1, 2, 3].map((sid) => `server.${sid}=a${sid}:1:2:participant`)
const four = [...three, 'server.4=a4:1:2:participant']
const text = (servers: readonly string[], version: number) =>
  [...servers, `version=${version.toString(16)}`].join('\n')
const read = (servers: readonly string[], version = 0) => readConfigText(text(servers, version), 'test')

test('BROADCAST-100, BROADCAST-101, RECONFIGURATION-41: a server has the model’s configuration', async (t) => {
  const voters = (count: number) => ({
    participants: Array.from({ length: count }, (_, at) => at + 1),
    observers: [],
  })
  const told = fc.record({ count: fc.constantFrom(3, 4), version: fc.integer({ min: 0, max: 5 }) })
  const step = fc.record({ kind: fc.constantFrom('propose', 'activate', 'hear', 'lead'), told })
  const textOf = ({ participants, version }: Members) => text(four.slice(0, participants.length), version)
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 12 }), (steps) => {
      const configuration = new Configuration(read(three), { isVersioned: true, logger: silent })
      let known: Ensemble = { ...ensemble, ...voters(3), version: 0, pending: null }
      for (const { kind, told } of steps) {
        const members = { ...voters(told.count), version: told.version }
        const sent = textOf(members)
        if (kind === 'propose') {
          configuration.propose(sent)
          known = see(known, members)
        } else if (kind === 'hear') {
          configuration.received(1n, sent, true)
          known = activate(known, members)
        } else if (kind === 'activate') {
          configuration.activate(sent)
          known = activate(known, members)
        } else {
          known = seeFirst(known, 7)
          const own = seenBy(known)!
          t.is(configuration.ofLeader(7n), textOf(own))
          configuration.propose(textOf(own))
          configuration.activate(textOf(own))
          known = activate(known, own)
        }
        t.is(configText(configuration.active), textOf(activeOf(known)!))
        t.is(configText(configuration.seen), textOf(seenBy(known)!))
      }
    }),
  )
})

test('BROADCAST-103: a leader’s configuration becomes active, with its epoch as version, when it is established', (t) => {
  const configuration = new Configuration(read(three), { isVersioned: true, logger: silent })
  const parts = { members: currentMembership(1n, configuration), config: defaultConfig(), logger: silent }
  new LeaderConfiguration(configuration, parts, { upToDate: new Set([1n, 2n]) }).establish(2)
  t.is(configText(configuration.active), text(three, 2 * 2 ** 32))
})

test('BROADCAST-104: while a new configuration is proposed, a quorum is one of both', (t) => {
  const configuration = new Configuration(read(three, 1), { isVersioned: true, logger: silent })
  const isQuorum = (...sids: bigint[]) => currentMembership(1n, configuration).quorums.isQuorum(new Set(sids))
  t.true(isQuorum(1n, 2n))
  configuration.propose(text(four, 2))
  t.false(isQuorum(1n, 2n))
  t.false(isQuorum(1n, 4n), 'of neither')
  t.true(isQuorum(1n, 2n, 4n))
  configuration.activate(text(four, 2))
  t.true(isQuorum(1n, 3n, 4n))
  configuration.propose(text(three, 3))
  t.false(isQuorum(1n, 2n), 'only of the proposed one')
})

test('RECONFIGURATION-42: a server votes as a follower while a configuration is pending that makes it a voter', (t) => {
  const observed = [...three, 'server.4=a4:1:2:observer']
  const configuration = new Configuration(read(observed, 1), { isVersioned: true, logger: silent })
  t.true(currentMembership(4n, configuration).isObserver)
  configuration.propose(text(four, 2))
  t.false(currentMembership(4n, configuration).isObserver)
})

test('RECONFIGURATION-11, RECONFIGURATION-33: a follower that becomes an observer counts for no new quorum', (t) => {
  const configuration = new Configuration(read(four, 1), { isVersioned: true, logger: silent })
  const parts = { members: currentMembership(1n, configuration), config: defaultConfig(), logger: silent }
  const leader = new LeaderConfiguration(configuration, parts, { upToDate: new Set([1n, 4n]) })
  const next = read([three[0]!, three[1]!, four[3]!])
  t.true(leader.isQuorumSynced(next))
  t.true(leader.activate(text([...three, 'server.4=a4:1:2:observer'], 2)))
  t.false(leader.isQuorumSynced(next))
  t.false(leader.activate(text(['server.1=a1:3:2:participant', ...three.slice(1)], 3)), 'RECONFIGURATION-30')
})

test('BROADCAST-105, ELECTION-77: without reconfigEnabled later versions with the same voters are accepted, and others warned about once', (t) => {
  const said: string[] = []
  const logger = logMessagesTo(said, 'warn')
  const configuration = new Configuration(read(three), { isVersioned: false, logger })
  t.false(configuration.received(2n, text(three, 0x1_0000_0000), true))
  configuration.propose(text(three, 0x2_0000_0000))
  t.is(configuration.latestWithSameVoters, 0x2_0000_0000n)
  t.is(configuration.version, 0n)
  t.deepEqual(said, [])
  for (let times = 2; times > 0; times--) configuration.received(2n, text(four, 0x3_0000_0000), true)
  t.is(configuration.latestWithSameVoters, 0x2_0000_0000n)
  t.is(said.length, 1)
  t.regex(said[0]!, /^server 2 has configuration 300000000 .*server\.4=a4:1:2:participant$/)
  configuration.received(3n, 'server.1=nonsense\nversion=9', true)
  t.regex(said[1]!, /^the configuration of server 3:1: server\.1 is "nonsense"; expected .*; ignored$/)
})

test('BROADCAST-100: configurations are kept as Apache keeps them, and found by the next start', (t) => {
  const [folder, dataDir] = [temporaryFolder(t), temporaryFolder(t)]
  const file = join(folder, 'zoo.cfg')
  const lines = ['# ours', 'dataDir=/d', 'initLimit=5', three[0]!, 'syncLimit=5', three[1]!, three[2]!]
  writeFileSync(file, `${lines.join('\n')}\n`)
  const start = () => {
    const { ensemble } = readConfig(readFileSync(file, 'utf8'), file, (other) => readFileSync(other, 'utf8'))
    const files = listsOnDisk(1n, ensemble!, file, { dataDir, reconfigEnabled: true }, silent)
    const configuration = new Configuration(ensemble!, { isVersioned: true, logger: silent, files })
    configuration.open({ logged: undefined, acceptedEpoch: 1 })
    return configuration
  }
  start().propose(text(three, 0x1_0000_0000))
  const again = start()
  t.is(again.version, 0n)
  t.is(again.seen.version, 0x1_0000_0000n, 'acknowledged, and not forgotten')
  again.propose(text(four, 0x1_0000_0005))
  again.activate(text(three, 0x1_0000_0000))
  t.true(existsSync(`${file}.dynamic.next`), 'RECONFIGURATION-22: what was proposed since is still pending')
  again.propose(text(three, 0x1_0000_0000))
  t.deepEqual(readdirSync(folder).sort(), ['zoo.cfg', 'zoo.cfg.bak', 'zoo.cfg.dynamic.100000000'])
  t.is(readFileSync(`${file}.dynamic.100000000`, 'utf8'), three.join('\n'))
  t.is(
    readFileSync(file, 'utf8'),
    `# ours\ndataDir=/d\ninitLimit=5\nsyncLimit=5\ndynamicConfigFile=${file.replaceAll('\\', '\\\\')}.dynamic.100000000\n`,
  )
  t.is(start().version, 0x1_0000_0000n)
  const refused = (cfg: string, dynamic: string) =>
    t.throws(() => readConfig(`dataDir=/d\ninitLimit=5\nsyncLimit=5\n${cfg}`, 'zoo.cfg', () => dynamic))
      .message
  t.regex(
    refused('dynamicConfigFile=x.1\nserver.1=a:1:2', ''),
    /^zoo\.cfg:5: server\.1 is here, but line 4 names x\.1/,
  )
  t.regex(refused('dynamicConfigFile=x.1', 'tickTime=3'), /^x\.1:1: tickTime is not allowed in this file/)
})
