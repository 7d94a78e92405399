/** The lists in a data directory: their format, and what a loss of power leaves of them. */
// runner: computes
import test from 'ava'
import { silent } from '../../../src/base/platform/logger.js'
import { AssertionError } from '../../../src/core/assert.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { configText } from '../../../src/server/config/ensemble-config.js'
import { Configuration } from '../../../src/server/ensemble/configuration.js'
import { LeaderConfiguration } from '../../../src/server/ensemble/leader-configuration.js'
import { currentMembership } from '../../../src/server/ensemble/membership.js'
import { StoredLists } from '../../../src/server/ensemble/stored-lists.js'
import { replaceFileSync } from '../../../src/server/storage/replace-file.js'
import { SimulatedDisk } from '../../../src/simulate/simulated-disk.js'
import { list } from '../../support/member-lists.js'

const newDisk = () => new SimulatedDisk(new Set(['/data']))
const put = (disk: SimulatedDisk, name: string, text: string) => replaceFileSync(disk, '/data', name, text)
const powerOff = (disk: SimulatedDisk, part = 0) => disk.afterCrash({ part: () => part }, 'ordered')
const both = ({ active, pending }: StoredLists) => [active, pending]

function open(
  disk: SimulatedDisk,
  text: string,
  { reconfigEnabled = true, logged = '', next = '', acceptedEpoch = 9 } = {},
) {
  const listed = list(text)
  const copies = {
    pendingFile: 'next',
    readPending: () => (next ? list(next) : undefined),
    writePending() {},
    writeActive() {},
  }
  const own = listed.members.get(1n)!
  const lists = new StoredLists({
    disk,
    dataDir: '/data',
    sid: 1n,
    listed,
    listedIn: 'zoo.cfg',
    own,
    reconfigEnabled,
    copies,
    logger: silent,
  })
  lists.open({ logged: logged ? list(logged) : undefined, acceptedEpoch })
  return lists
}

function grown(): SimulatedDisk {
  const disk = newDisk()
  open(disk, '1').keepActive(list('1 2 3 @1.5'))
  return disk
}

test('BROADCAST-100: each change of the lists is durable when it returns', (t) => {
  const disk = newDisk()
  const lists = open(disk, '1')
  t.deepEqual(disk.list('/data'), [], 'a static list needs no file')
  for (const change of [
    () => lists.keepSeen(list('1 2 @1.1')),
    () => lists.keepSeen(list('1 3 @2.1')),
    () => lists.dropSeen(),
    () => lists.keepActive(list('1x 2 3 @3.1')),
  ]) {
    change()
    t.deepEqual(both(open(powerOff(disk), '1')), both(lists))
  }
})

test('RECONFIGURATION-53: a choice survives a crash at each step, and counts once', (t) => {
  const data = { logged: '1 2 @1.6' }
  for (const part of [0, 0.99])
    for (let step = 1, isDone = false; !isDone; step++) {
      const disk = grown()
      open(disk, '1').keepSeen(list(data.logged))
      put(disk, 'ensemble.override', '')
      let [left, crashed] = [step, disk]
      disk.fault = () => void (--left === 0 && (crashed = powerOff(disk, part)))
      open(disk, '1', data)
      disk.fault = () => {}
      isDone = crashed === disk
      const again = open(crashed, '1', data)
      t.deepEqual(both(again), [list('1'), undefined])
      again.keepActive(list('1 4 @2.1'))
      t.deepEqual(open(powerOff(crashed), '1').active, list('1 4 @2.1'))
    }
})

test('RECONFIGURATION-54: after a reset of the data, no reconfig is overridden', (t) => {
  const disk = grown()
  t.is(open(disk, '1 2 3', { reconfigEnabled: false }).overridden, 0x1_0000_0005n)
  open(disk, '1 2 3', { reconfigEnabled: false, acceptedEpoch: 0 })
  t.is(open(disk, '1 2 3', { reconfigEnabled: false }).overridden, 0n)
})

test('RECONFIGURATION-52: a pending list beside zoo.cfg is taken over once, and a stale copy never returns', (t) => {
  const disk = newDisk()
  const start = () => open(disk, '1 2 @1.0', { next: '1 3 @1.1' })
  t.deepEqual(start().pending, list('1 3 @1.1'))
  t.deepEqual(start().pending, list('1 3 @1.1'))
  start().dropSeen()
  t.is(start().pending, undefined)
})

test('RECONFIGURATION-52: the first list is remembered after a hundred changes, in a file that stops growing', (t) => {
  const disk = grown()
  const lists = open(disk, '1 2 3 @1.5')
  const sizes = Array.from({ length: 100 }, (_, at) => {
    lists.keepActive(list(`1x ${100 + at} @2.${at + 1}`))
    return disk.size('/data/ensemble.active')
  })
  t.is(sizes[99], sizes[50])
  t.deepEqual(open(disk, '1').active, lists.active)
})

test('the lists of df7baa61 open, and keep the first line by which it recognizes them', (t) => {
  const heading = '# of server.1=server1:2888:3888:participant\n'
  const earlier = () => {
    const disk = newDisk()
    put(disk, 'ensemble.active', `${heading}${configText(list('1x 2 3 @1.5'))}\n`)
    put(disk, 'ensemble.next', `${heading}${configText(list('2 3 @1.6'))}\n`)
    return disk
  }
  const disk = earlier()
  for (const listed of ['1', '1x 2 3 @1.5']) {
    t.deepEqual(both(open(disk, listed)), [list('1x 2 3 @1.5'), list('2 3 @1.6')])
    for (const name of ['active', 'next'])
      t.true(disk.read(`/data/ensemble.${name}`).toString().startsWith(heading))
  }
})

test('ensemble.active opens as Windows saves it', (t) => {
  const disk = grown()
  put(
    disk,
    'ensemble.active',
    `\ufeff${disk.read('/data/ensemble.active').toString().replaceAll('\n', '\r\n')}`,
  )
  t.deepEqual(open(disk, '1').active, list('1 2 3 @1.5'))
})

test('a truncated ensemble.active is refused, and the advice repairs it', (t) => {
  const disk = grown()
  const text = disk.read('/data/ensemble.active').toString()
  for (let length = 0; length < text.trimEnd().length; length++) {
    put(disk, 'ensemble.active', text.slice(0, length))
    t.throws(() => open(disk, '1'), {
      message:
        /^\/data\/ensemble\.active is damaged .*; write the current members to zoo\.cfg, remove this file/,
    })
  }
  disk.remove('/data/ensemble.active')
  t.deepEqual(both(open(disk, '1 2 3', { logged: '1 2 3 @1.5' })), [list('1 2 3'), list('1 2 3 @1.5')])
})

test('RECONFIGURATION-83: assertions guard the order of configurations, and their storage', (t) => {
  const files = open(grown(), '1')
  const configuration = new Configuration(list('1'), { isVersioned: true, logger: silent, files })
  const fails = (work: () => unknown, message: RegExp) =>
    t.throws(work, { instanceOf: AssertionError, message })
  fails(() => configuration.assertStored(), /on disk/)
  configuration.open({ logged: undefined, acceptedEpoch: 1 })
  configuration.assertStored()
  fails(() => files.keepActive(list('1 @1.4')), /never goes back/)
  fails(() => files.keepSeen(list('1 @1.5')), /newer than the active/)
  const parts = { members: currentMembership(1n, configuration), config: defaultConfig(), logger: silent }
  const leader = new LeaderConfiguration(configuration, parts, { upToDate: new Set() })
  leader.propose(list('1 2 @1.6'))
  fails(() => leader.propose(list('1 3 @1.7')), /at most one/)
  fails(() => leader.activate(configText(list('1 @1.4'))), /activates the configuration/)
  files.dropSeen()
  fails(() => configuration.assertStored(), /on disk/)
})
