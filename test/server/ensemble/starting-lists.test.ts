/** The table of RECONFIGURATION-52, row by row. */
// runner: computes
import { readFileSync } from 'node:fs'
import test from 'ava'
import fc from 'fast-check'
import { hasSameVotes, isFromReconfig, versionOf } from '../../../src/server/config/ensemble-config.js'
import { decideLists, type FoundLists } from '../../../src/server/ensemble/starting-lists.js'
import { list } from '../../support/member-lists.js'

type Lists = Partial<Record<'listedNext' | 'active' | 'pending' | 'logged', string | undefined>>
interface Found extends Lists {
  listed: string
  earlier?: readonly string[]
  overridden?: bigint
  key?: 'set' | 'removed' | 'never'
  isChosen?: boolean
}

function find({
  listed,
  earlier = [],
  overridden = 0n,
  key = 'set',
  isChosen = false,
  ...lists
}: Found): FoundLists {
  return {
    ...Object.fromEntries(Object.entries(lists).map(([name, text]) => [name, text && list(text)])),
    sid: 1n,
    listed: list(listed),
    isChosen,
    reconfigEnabled: key === 'set',
    history: { earlier: earlier.map(list), overridden, wasEnabled: key !== 'never' },
  }
}

const grown = { active: '1 2 3 @1.5', earlier: ['1', '1 2'] }

// oxfmt-ignore
const examples: readonly (readonly [row: string, title: string, found: Found, active?: string, pending?: string])[] = [
  ['chosen', 'a lost majority', { ...grown, pending: '1 2 @1.6', listed: '1', isChosen: true }, '1'],
  ['new', 'an empty server', { listed: '1 2' }, '1 2'],
  ['new', 'a new disk', { listed: '1 2 @1.0', listedNext: '1 2 3 @1.5' }, '1 2 @1.0', '1 2 3 @1.5'],
  ['copied', 'a test ensemble', { ...grown, pending: '1 2 @1.6', listed: '1x 2x 3x' }, '1x 2x 3x'],
  ['copied', 'a folder of Apache', { logged: '1 2 3 @1.5', listed: '1x' }, '1x'],
  ['copied', 'an edited dynamic file', { ...grown, logged: '1 2 @1.6', listed: '1x 2x @1.5' }, '1x 2x @1.5'],
  ['current', 'a plain restart', { ...grown, pending: '1 2 @1.6', listed: '1 2 3 @1.5' }, '1 2 3 @1.5', '1 2 @1.6'],
  ['current', 'Apache has moved all servers', { ...grown, pending: '1 2 @1.6', listed: '1x 2x @2.1' }, '1x 2x @2.1'],
  ['current', 'Apache has forgotten a proposal', { listed: '1 2 @1.0', logged: '1 3 @1.1' }, '1 2 @1.0', '1 3 @1.1'],
  ['current', 'the only voter moves', { listed: '1 @1.0', listedNext: '1x @1.1', logged: '1x @1.1' }, '1 @1.0', '1x @1.1'],
  ['edited', 'a change by restarts', { active: '1 @1.0', earlier: ['1'], listed: '1 2 3' }, '1 2 3'],
  ['edited', 'the key is removed', { active: '1 2 @1.0', earlier: ['1 2'], listed: '1 2', key: 'removed' }, '1 2'],
  ['edited', 'an overridden reconfig', { active: '1 2 3', logged: '1 2 3 @1.5', overridden: 0x1_0000_0005n, listed: '1 2', key: 'never' }, '1 2'],
  ['static', 'the last joiner', { ...grown, earlier: ['1 2 3'], listed: '1 2 3', key: 'removed' }, '1 2 3'],
  ['static', 'a list that is brought up to date', { ...grown, listed: '1 2 3', key: 'never' }, '1 2 3'],
  ['regenerated', 'a new container', { ...grown, listed: '1' }, '1 2 3 @1.5'],
  ['regenerated', 'a new container without the key', { ...grown, listed: '1', key: 'removed' }, '1 2 3 @1.5'],
  ['regenerated', 'a joiner', { active: '2 3 @1.0', earlier: ['1 2 3'], listed: '1 2 3' }, '2 3 @1.0'],
  ['regenerated', 'a server that has moved', { active: '1x 2 @1.5', earlier: ['1'], listed: '1' }, '1x 2 @1.5'],
  ['regenerated', 'reconfigs have led back to the first list', { ...grown, earlier: ['1 2 3'], listed: '1 2 3', key: 'never' }, '1 2 3 @1.5'],
  ['regenerated', 'the key is removed during a change', { ...grown, pending: '1 2 @1.6', listed: '1 2 3', key: 'removed' }, '1 2 3 @1.5', '1 2 @1.6'],
  ['regenerated', 'a read-only dynamic file', { ...grown, listed: '1 2 @1.2' }, '1 2 3 @1.5'],
  ['regenerated', 'a reconfig under Apache', { ...grown, logged: '1 2 4 @2.1', listed: '1' }, '1 2 3 @1.5', '1 2 4 @2.1'],
  ['outdated', 'a template that is ahead', { ...grown, listed: '1 2 3 4 5' }, '1 2 3 @1.5'],
  ['outdated', 'only the log has the change', { logged: '1 2 3 @1.5', listed: '1 2' }, '1 2', '1 2 3 @1.5'],
  ['contradicted', 'only the log has the other servers', { logged: '1 2 3 @1.5', listed: '1' }],
  ['contradicted', 'only the log has its promotion', { logged: '1 2 3 @1.5', listed: '1o 2 3' }],
  ['contradicted', 'a voter has ignored a reconfig', { logged: '1 2 3 4 5 @1.5', listed: '1 2 3', key: 'never' }],
  ['contradicted', 'a copy with the same own address', { ...grown, listed: '1 2x 3x' }],
  ['contradicted', 'a copy on a retired machine', { ...grown, earlier: ['1 4'], listed: '1x 4' }],
  ['contradicted', 'a survivor with a pending list', { active: '1 2 3 @1.0', pending: '1 2 @1.1', listed: '1' }],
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
  t.deepEqual([...new Set(examples.map(([row]) => row))], rows)
})

test('RECONFIGURATION-52: without an operator’s choice, no start on the same machine forgets the votes of a reconfig', (t) => {
  const servers = fc.subarray(['2', '3o', '4', '5x']).map((others) => ['1', ...others].join(' '))
  const versioned = (...versions: string[]) =>
    fc.tuple(servers, fc.constantFrom(...versions)).map((parts) => parts.join(' @'))
  const maybe = (...versions: string[]) => fc.option(versioned(...versions), { nil: undefined, freq: 3 })
  const drawn = fc.record({
    listed: versioned('0.0', '0.0', '1.0', '1.3'),
    active: maybe('0.0', '1.0', '1.2', '1.4'),
    pending: maybe('1.1', '1.5'),
    logged: maybe('1.1', '1.6'),
    earlier: fc.array(servers, { maxLength: 3 }),
    key: fc.constantFrom('set', 'removed', 'never'),
  })
  const forgetsNothing = (found: FoundLists) => {
    const decided = decideLists(found)
    if (decided.row === 'contradicted') return true
    const { active, pending = active } = decided
    const known = [found.active, found.pending, found.logged].filter(
      (each) => isFromReconfig(each) && versionOf(each) >= versionOf(found.active),
    )
    return known.every(
      (each) =>
        versionOf(each === found.active ? active : pending) >= versionOf(each) ||
        (!found.reconfigEnabled && hasSameVotes(each!, active)),
    )
  }
  t.notThrows(() => fc.assert(fc.property(drawn.map(find), forgetsNothing), { numRuns: 2000 }))
})
