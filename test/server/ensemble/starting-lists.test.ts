/** The table of RECONFIGURATION-52, row by row. */
// runner: computes
import { readFileSync } from 'node:fs'
import test from 'ava'
import * as fc from 'fast-check'
import {
  type EnsembleConfig,
  hasSameVotes,
  isFromReconfig,
  serversText,
  versionOf,
} from '../../../src/server/config/ensemble-config.js'
import {
  decideLists,
  type FoundLists,
  type StartingLists,
} from '../../../src/server/ensemble/starting-lists.js'
import { list } from '../../support/member-lists.js'
import { inGate } from '../../support/skips.js'

type Lists = Partial<Record<'listedNext' | 'active' | 'pending' | 'logged', string | undefined>>
interface Found extends Lists {
  listed: string
  earlier?: readonly string[]
  overridden?: bigint
  key?: 'set' | 'removed' | 'never'
  isChosen?: boolean
  currentEpoch?: number
}

function find({
  listed,
  earlier = [],
  overridden = 0n,
  key = 'set',
  isChosen = false,
  currentEpoch,
  ...lists
}: Found): FoundLists {
  return {
    ...Object.fromEntries(Object.entries(lists).map(([name, text]) => [name, text && list(text)])),
    sid: 1n,
    listed: list(listed),
    isChosen,
    currentEpoch,
    reconfigEnabled: key === 'set',
    history: { earlier: earlier.map(list), overridden, wasEnabled: key !== 'never' },
  }
}

const grown = { active: '1 2 3 @1.5', earlier: ['1', '1 2'] }

// oxfmt-ignore
const examples: readonly (readonly [row: string, title: string, found: Found, active?: string, pending?: string])[] = [
  ['edited', 'a change by restarts', { active: '1 @1.0', earlier: ['1'], listed: '1 2 3' }, '1 2 3'],
  ['edited', 'the key is removed', { active: '1 2 @1.0', earlier: ['1 2'], listed: '1 2', key: 'removed' }, '1 2'],
  ['edited', 'an overridden reconfig', { active: '1 2 3', logged: '1 2 3 @1.5', overridden: 0x1_0000_0005n, listed: '1 2', key: 'never' }, '1 2'],
  ['edited', 'a copy of an ensemble that never used reconfig', { active: '1 2 @3.0', earlier: ['1 2'], listed: '1x 2x @1.0' }, '1x 2x @1.0'],
  ['edited', 'a copy of a first list that is being stored', { active: '1 2 @1.0', pending: '1 2 @3.0', listed: '1x 2x @1.0' }, '1x 2x @1.0'],
  ['chosen', 'a lost majority', { ...grown, pending: '1 2 @1.6', listed: '1', isChosen: true }, '1'],
  ['chosen', 'a copy', { ...grown, listed: '1x 2x 3x', isChosen: true }, '1x 2x 3x'],
  ['static', 'the last joiner', { ...grown, earlier: ['1 2 3'], listed: '1 2 3', key: 'removed' }, '1 2 3'],
  ['static', 'a list that is brought up to date', { ...grown, listed: '1 2 3', key: 'never' }, '1 2 3'],
  ['static', 'a wildcard in the own line', { ...grown, listed: '1w 2 3', key: 'removed' }, '1w 2 3'],
  ['static', 'a known observer', { active: '1 2 3o @1.5', listed: '1 2 3o', key: 'removed' }, '1 2 3o'],
  ['static', 'a folder of Apache', { logged: '1 2 3 @1.5', listed: '1 2 3', key: 'never' }, '1 2 3'],
  ['static', 'the only voter lists itself with a wildcard', { active: '1 2o @1.5', earlier: ['1 2'], listed: '1w' }, '1w'],
  ['static', 'the only voter lists itself under another name', { logged: '1 @1.5', listed: '1x' }, '1x'],
  ['current', 'an empty server', { listed: '1 2' }, '1 2'],
  ['current', 'a new disk', { listed: '1 2 @1.0', listedNext: '1 2 3 @1.5' }, '1 2 @1.0', '1 2 3 @1.5'],
  ['current', 'a plain restart', { ...grown, pending: '1 2 @1.6', listed: '1 2 3 @1.5' }, '1 2 3 @1.5', '1 2 @1.6'],
  ['current', 'Apache has moved all servers', { ...grown, pending: '1 2 @1.6', listed: '1x 2x @2.1' }, '1x 2x @2.1'],
  ['current', 'Apache has forgotten a proposal', { listed: '1 2 @1.0', logged: '1 3 @1.1' }, '1 2 @1.0', '1 3 @1.1'],
  ['current', 'the only voter moves', { listed: '1 @1.0', listedNext: '1x @1.1', logged: '1x @1.1' }, '1 @1.0', '1x @1.1'],
  ['current', 'Apache has removed servers, and zoo.cfg agrees', { ...grown, logged: '1 @2.1', listed: '1' }, '1 @2.1'],
  ['current', 'the only voter has a wildcard', { active: '1w @1.5', listed: '1w @1.5' }, '1w @1.5'],
  ['stored', 'a first list with a wildcard', { active: '1w 2 @1.0', earlier: ['1w'], listed: '1w' }, '1w 2 @1.0'],
  ['stored', 'a new container', { ...grown, listed: '1' }, '1 2 3 @1.5'],
  ['stored', 'a new container without the key', { ...grown, listed: '1', key: 'removed' }, '1 2 3 @1.5'],
  ['stored', 'a joiner', { active: '2 3 @1.0', earlier: ['1 2 3'], listed: '1 2 3' }, '2 3 @1.0'],
  ['stored', 'a server that has moved', { active: '1x 2 @1.5', earlier: ['1'], listed: '1' }, '1x 2 @1.5'],
  ['stored', 'a server that returns at another address', { ...grown, listed: '1x 2 3' }, '1 2 3 @1.5'],
  ['stored', 'reconfigs have led back to the first list', { ...grown, earlier: ['1 2 3'], listed: '1 2 3', key: 'never' }, '1 2 3 @1.5'],
  ['stored', 'the key is removed during a change', { ...grown, pending: '1 2 @1.6', listed: '1 2 3', key: 'removed' }, '1 2 3 @1.5', '1 2 @1.6'],
  ['stored', 'a read-only dynamic file', { ...grown, listed: '1 2 @1.2' }, '1 2 3 @1.5'],
  ['stored', 'a dynamic file from which voters are deleted', { ...grown, listed: '1 2 @1.5' }, '1 2 3 @1.5'],
  ['stored', 'a reconfig under Apache', { ...grown, logged: '1 2 4 @2.1', listed: '1 2 3' }, '1 2 3 @1.5', '1 2 4 @2.1'],
  ['stored', 'a template that is ahead', { ...grown, listed: '1 2 3 4 5' }, '1 2 3 @1.5'],
  ['stored', 'a template that has the pending list', { ...grown, pending: '1 @1.6', logged: '1 @1.6', listed: '1' }, '1 2 3 @1.5', '1 @1.6'],
  ['stored', 'a longer template with names', { active: '1x 2x @1.5', earlier: ['1 2'], listed: '1 2 3' }, '1x 2x @1.5'],
  ['stored', 'names for servers that were added by their addresses', { active: '1x 2x 3x @1.5', earlier: ['1 2'], listed: '1 2 3' }, '1x 2x 3x @1.5'],
  ['stored', 'Apache has written IPv6 addresses in full', { logged: '1f 2f 3f @1.5', listed: '1s 2s 3s' }, '1s 2s 3s', '1f 2f 3f @1.5'],
  ['stored', 'an operator scales between one server and two', { active: '1 @1.5', earlier: ['1 2 3'], listed: '1w 2' }, '1 @1.5'],
  ['stored', 'an older dynamic file with a wildcard, and no reconfig', { active: '1 2 @2.0', earlier: ['1w'], listed: '1w @1.0' }, '1 2 @2.0'],
  ['stored', 'an ensemble on one machine', { active: '1l 2l @1.5', earlier: ['1l'], listed: '1l' }, '1l 2l @1.5'],
  ['stored', 'only the log has the change', { logged: '1 2 3 @1.5', listed: '1 2' }, '1 2', '1 2 3 @1.5'],
  ['stored', 'the logged reconfig is of the current epoch', { logged: '1 2 4 @1.5', currentEpoch: 1, listed: '1 2 3' }, '1 2 3', '1 2 4 @1.5'],
  ['stored', 'zoo.cfg confirms a logged reconfig of an earlier epoch', { logged: '1 2 4 @1.5', currentEpoch: 2, listed: '1 2 4' }, '1 2 4', '1 2 4 @1.5'],
  ['stored', 'the only voter gets its first list again', { active: '1 @1.5', earlier: ['1 2 3'], listed: '1 2 3' }, '1 @1.5'],
  ['stored', 'the only voter gets a list with new servers', { active: '1 @1.5', earlier: ['1'], listed: '1 2 3' }, '1 @1.5'],
  ['contradicted', 'a copy, or a respelled host', { ...grown, listed: '1x' }],
  ['contradicted', 'a copy for a test ensemble', { ...grown, pending: '1 2 @1.6', listed: '1x 2x 3x' }],
  ['contradicted', 'a copy without the key', { ...grown, listed: '1x 2x 3x', key: 'removed' }],
  ['contradicted', 'other machines without the key', { ...grown, listed: '1 2 3x', key: 'removed' }],
  ['contradicted', 'a copy of Apache’s folder', { logged: '1 2 3 @1.5', listed: '1x' }],
  ['contradicted', 'a static list with an observer at another address', { active: '1 2 3o @1.5', listed: '1 2 3ox', key: 'removed' }],
  ['contradicted', 'a static list with a new observer', { active: '1 2 @1.5', listed: '1 2 3o', key: 'removed' }],
  ['contradicted', 'a copy beside a dynamic file of the same version', { ...grown, listed: '1x 2x 3x @1.5' }],
  ['contradicted', 'a copy with a pending list, beside a later dynamic file', { ...grown, pending: '1 2 @2.1', listed: '1x 2x @2.0' }],
  ['contradicted', 'a copy of version-2', { active: '1x 2x 3x @1.0', earlier: ['1x 2x 3x'], logged: '1 2 3 @1.5', listed: '1x 2x 3x' }],
  ['contradicted', 'a copy of version-2, beside a dynamic file', { active: '1x 2x @1.0', logged: '1 2 @1.5', listed: '1x 2x @1.0' }],
  ['contradicted', 'a copy with the first list’s wildcard', { active: '1w 2 3 @1.5', earlier: ['1w'], listed: '1w' }],
  ['contradicted', 'a copy with the first list’s loopback address', { ...grown, earlier: ['1l'], listed: '1l' }],
  ['contradicted', 'only the log has the other servers', { logged: '1 2 3 @1.5', listed: '1' }],
  ['contradicted', 'only the log has its promotion', { logged: '1 2 3 @1.5', listed: '1o 2 3' }],
  ['contradicted', 'Apache has promoted it since', { active: '2 3 @1.0', earlier: ['1o 2'], logged: '1 2 3 @1.5', listed: '1o 2' }],
  ['contradicted', 'a voter has ignored a reconfig', { logged: '1 2 3 4 5 @1.5', listed: '1 2 3', key: 'never' }],
  ['contradicted', 'a copy with the same own address', { ...grown, listed: '1 2x 3x' }],
  ['contradicted', 'a copy on a retired machine', { ...grown, earlier: ['1 4'], listed: '1x 4' }],
  ['contradicted', 'a copy with a wildcard, beside a retired machine', { ...grown, earlier: ['1 4'], listed: '1w 4' }],
  ['contradicted', 'a copy with the wildcard of IPv6', { active: '1z 2 3 @1.5', earlier: ['1z'], listed: '1z' }],
  ['contradicted', 'a copy with a wildcard, and one machine that a member has left', { active: '1x 2x 3x @1.5', earlier: ['1 2'], listed: '1w 2 3' }],
  ['contradicted', 'an older dynamic file with other servers, and no reconfig', { active: '1 2 @2.0', listed: '1 2x @1.0' }],
  ['contradicted', 'the only voter gets another by a restart, without the key', { active: '1 @1.5', earlier: ['1 2'], listed: '1 2', key: 'removed' }],
  ['contradicted', 'a survivor with a pending list', { active: '1 2 3 @1.0', pending: '1 2 @1.1', listed: '1' }],
  ['contradicted', 'a copy of the only voter, with a longer list', { active: '1 2o @1.5', listed: '1x 2x 3x' }],
  ['contradicted', 'one of two voters lists only itself', { active: '1 @1.5', pending: '1 2 @1.6', listed: '1w' }],
  ['contradicted', 'a restart under Apache may have replaced a logged reconfig', { logged: '1 2 4 @1.5', currentEpoch: 2, listed: '1 2 3' }],
  ['contradicted', 'the same after a return to Apache', { ...grown, logged: '1 2 4 @2.1', currentEpoch: 3, listed: '1' }],
  ['contradicted', 'Apache may have activated the listed voters before its last reconfig', { active: '1 @1.0', logged: '1 @1.6', listed: '1 2 3' }],
  ['contradicted', 'the same, if those voters were pending', { active: '1 @1.0', pending: '1 2 3 @1.5', logged: '1 @1.6', listed: '1 2 3' }],
  ['contradicted', 'the same, if the server had those voters before', { active: '1 2 3 @1.4', earlier: ['1 4 5'], logged: '1 2 3 @1.6', listed: '1 4 5' }],
]

for (const [row, title, found, active, pending] of examples)
  test(`RECONFIGURATION-52, ${row}: ${title}`, (t) => {
    const decided = decideLists(find(found))
    t.is<string, string>(decided.row, row)
    if (decided.row !== 'contradicted')
      t.deepEqual([decided.active, decided.pending], [list(active!), pending && list(pending)])
  })

test('RECONFIGURATION-52: the examples cover the rule’s rows', (t) => {
  const rule = /^\*\*RECONFIGURATION-52\*\*[^]*?^\*\*/m.exec(
    readFileSync('spec/reconfiguration/README.md', 'utf8'),
  )![0]
  const rows = [...rule.matchAll(/^\| (\w+) \|/gm)].map(([, row]) => row).slice(1)
  // Clause (e) has the case `edited`.
  t.deepEqual([...new Set(examples.map(([row]) => row))], ['edited', ...rows])
})

test('RECONFIGURATION-57: a server listens by zoo.cfg, unless that has only addresses that the ensemble has left', (t) => {
  const listensBy = (found: Found) => (decideLists(find(found)) as StartingLists).listensBy
  t.deepEqual(listensBy({ ...grown, listed: '1x 2 3' }), list('1x 2 3'))
  t.deepEqual(listensBy({ active: '1x 2x @1.5', earlier: ['1 2'], listed: '1 2' }), list('1x 2x @1.5'))
})

test('RECONFIGURATION-57: a server doesn’t move with so many others that the rest can’t elect a leader', (t) => {
  const listensBy = (active: string, listed: string) =>
    (decideLists(find({ active: `${active} @1.5`, listed })) as StartingLists).listensBy
  t.deepEqual(listensBy('1 2 3', '1x 2x 3'), list('1 2 3 @1.5'))
  t.deepEqual(listensBy('1 2 3 4 5', '1x 2x 3 4 5'), list('1x 2x 3 4 5'))
  t.deepEqual(listensBy('1 2', '1x 2'), list('1x 2'))
})

const servers = (...own: string[]) =>
  fc
    .tuple(fc.constantFrom(...own), fc.subarray(['2', '3o', '4', '5x']))
    .map((parts) => parts.flat().join(' '))
const versioned = (lines: fc.Arbitrary<string>, ...versions: string[]) =>
  fc.tuple(lines, fc.constantFrom(...versions)).map((parts) => parts.join(' @'))
const maybe = (lines: fc.Arbitrary<string>, ...versions: string[]) =>
  fc.option(versioned(lines, ...versions), { nil: undefined, freq: 3 })
const key = fc.constantFrom('set', 'removed', 'never')

inGate(test)(
  'RECONFIGURATION-56: without an operator’s choice, no start forgets the votes of a reconfig',
  async (t) => {
    const lines = servers('1', '1', '1x', '1w', '1l')
    const drawn = fc.record({
      listed: versioned(lines, '0.0', '0.0', '1.0', '1.3', '1.4'),
      active: maybe(lines, '0.0', '1.0', '1.2', '1.4'),
      pending: maybe(lines, '1.1', '1.5'),
      logged: maybe(lines, '1.1', '1.6'),
      earlier: fc.array(lines, { maxLength: 3 }),
      key,
    })
    const forgetsNothing = (found: FoundLists) => {
      const decided = decideLists(found)
      if (decided.row === 'contradicted') return true
      const { active, pending = active } = decided
      const counts = (list: EnsembleConfig, by: EnsembleConfig) =>
        versionOf(by) > versionOf(list) || hasSameVotes(list, by)
      const newest = versionOf(found.logged) > versionOf(found.pending) ? found.logged : found.pending
      return (
        (!isFromReconfig(found.active) || counts(found.active!, active)) &&
        (versionOf(newest) <= versionOf(found.active) || counts(newest!, pending))
      )
    }
    await t.notThrowsAsync(() => fc.assert(fc.property(drawn.map(find), forgetsNothing), { numRuns: 5000 }))
  },
)

inGate(test)(
  'RECONFIGURATION-56: a copy of a folder or of version-2 never makes a server contact the original',
  async (t) => {
    const original = servers('1', '1w', '1l').filter((lines) => /2|4/.test(lines))
    const first = fc.oneof(original, fc.constantFrom('1', '1w', '1l'))
    const own = fc
      .tuple(fc.constantFrom('1x', '1w', '1l'), fc.subarray(['2x', '4x']))
      .map((parts) => parts.flat().join(' '))
    const common = { listed: versioned(own, '0.0', '0.0', '1.0', '1.4', '2.0'), key }
    const copied = (active: fc.Arbitrary<string | undefined>, earlier: fc.Arbitrary<string>) => ({
      ...common,
      active,
      earlier: fc.array(earlier, { maxLength: 3 }),
    })
    const drawn = fc.oneof(
      fc.record({
        ...copied(versioned(original, '1.2', '1.4'), first),
        pending: maybe(original, '1.5', '2.1'),
        logged: maybe(original, '1.1', '2.6'),
      }),
      fc.record({
        ...copied(maybe(own, '1.0', '1.2', '2.0'), own),
        logged: versioned(original, '1.2', '2.6'),
      }),
    )
    const staysApart = (found: FoundLists) => {
      const decided = decideLists(found)
      const used = decided.row === 'contradicted' ? [] : [decided.active, decided.pending ?? decided.active]
      return used.every((each) => !/=server[2-4]/.test(serversText(each)))
    }
    await t.notThrowsAsync(() => fc.assert(fc.property(drawn.map(find), staysApart), { numRuns: 5000 }))
  },
)
