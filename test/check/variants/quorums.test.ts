/** A variant's own quorums apply to all decisions, and a partial change is reported. */
// runner: computes, alone, large
import test from 'ava'
import { bring, chain, patch, provide, type Variant } from 'zoospec/variant'
import { isQuorum, mayLead, quorumsBy } from '../../../spec/broadcast/ensemble-quorums.js'
import type { Ensemble } from '../../../spec/broadcast/broadcast-types.js'
import { commitAcked } from '../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import { leaderMachine } from '../../../spec/broadcast/leader-machine.js'
import { electionMachine } from '../../../spec/election/election-machine.js'
import { named } from '../../../spec/notation/named.js'
import { specEnsemble } from '../../spec/broadcast/store-of.js'
import { formatDiff } from '../../../src/check/diff/format-diff.js'
import type { Version } from '../../../src/check/diff/spec-version.js'
import { formatResult } from '../../../src/check/report/format-result.js'
import { ensemble } from '../../../src/check/models/ensemble-model.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import { halfQuorums } from '../../../src/check/variants/half-quorums.js'
import { restoration } from '../../../src/check/models/restoration/restoration-model.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { noPaint } from '../../../src/base/text/colors.js'
import { variant as allMustAcknowledge } from '../changes/all-must-acknowledge.js'
import { exampleVariant } from '../../support/example-variant.js'

const flexible = await exampleVariant('flexible-quorums')
const witness = await exampleVariant('witness')

const of = (variant: Variant, participants: readonly number[]): Ensemble =>
  specEnsemble({ participants, counterLimit: 2 ** 32, quorums: quorumsBy(variant.quorums!, participants) })

test('QUORUM-35: an epoch and a write have quorums of their own; observers count in none', (t) => {
  const four = of(flexible, [1, 2, 3, 4])
  t.true(isQuorum(four, [1, 4], 'write'))
  t.false(isQuorum(four, [1, 4], 'epoch'))
  t.true(isQuorum(four, [1, 2, 4], 'epoch'))
  t.false(isQuorum(four, [1, 5], 'write'))
})

test('QUORUM-36: a witness counts for an epoch, and leads never', (t) => {
  const three = of(witness, [1, 2, 3])
  t.true(isQuorum(three, [1, 2], 'epoch'))
  t.false(isQuorum(three, [1, 2], 'write'))
  t.true(isQuorum(three, [2, 3], 'write'))
  t.deepEqual(
    [1, 2, 3].filter((sid) => mayLead(three, sid)),
    [2, 3],
  )
})

const changed = (quorums: Variant['quorums'] & object): Variant => ({
  id: 'quorums',
  title: 'other quorums',
  forbidden: [],
  bounds: {},
  machines: {},
  quorums,
})

async function found(variant: Variant): Promise<string> {
  const space = networkSpace(ensemble({ servers: 2, epochs: 2, crashes: 0 }, variant))
  const { verdict, violations } = await exploreSpace(space, { request: requestOf('ensemble') })
  return violations[0]?.violation.rule ?? verdict
}

test('one definition reaches elections, leaders and invariants', async (t) => {
  // Each server elects itself, and both lead epoch 1.
  t.is(await found(changed({ epoch: () => true })), 'BROADCAST-28')
  t.is(await found(changed({ write: (servers) => servers.length > 0 })), 'holds')
  t.is(await found(changed({ write: (servers) => servers.length === 2 })), 'not exercised')
})

test('quorums that tell servers by their names are refused where names count for nothing', (t) => {
  t.throws(() => ensemble({}, changed({ write: (servers) => servers.includes(1) })), {
    message: /depend on the names of servers.*--no-symmetry/,
  })
  t.notThrows(() => ensemble({ symmetry: false }, changed({ write: (servers) => servers.includes(1) })))
  t.throws(() => ensemble({}, changed({ mayLead: (server) => server > 1 })), {
    message: /depend on the names of servers/,
  })
})

test('a variant that replaces one quorum decision gets a list of those that majorities still make', async (t) => {
  const leader = provide({ guards: { makesQuorumConnected: () => true, makesQuorumAccepted: () => true } })
  const half = halfQuorums({ ...changed({}), quorums: undefined, machines: { leader } } as unknown as Variant)
  t.deepEqual(half?.own, ['choosing an epoch (BROADCAST-21)', 'accepting an epoch (BROADCAST-28)'])
  t.true(half?.usual.includes('elections'))
  t.deepEqual(halfQuorums(allMustAcknowledge)?.own, ['committing a write (BROADCAST-54)'])
  t.is(halfQuorums(witness), null)
  t.is(halfQuorums({ ...allMustAcknowledge, machines: {} }), null)
  const request = requestOf('ensemble')
  const result = await exploreSpace(networkSpace(ensemble({ servers: 1, crashes: 0 })), { request })
  const told = formatResult(request, result, { width: 500, paint: noPaint }, { halfQuorums: half! })
  t.regex(
    told,
    /quorums +partly changed: .* for choosing an epoch \(BROADCAST-21\) and accepting .* still decide elections,/,
  )
})

test('wrapping an action makes no own quorums, under any name', (t) => {
  const wrapped = named<LeaderContext, LeaderEvent>().does((leader) => ({
    ...commitAcked(leader),
    connected: [],
  }))
  const renamed = patch({
    states: { broadcast: { on: { LOG: { actions: ['logOldest', 'ackOwn', 'wrapped'] } } } },
  })
  for (const leader of [
    provide({ actions: { commitAcked: wrapped } }),
    chain(bring({ actions: { wrapped } }), renamed),
  ])
    t.is(halfQuorums({ ...allMustAcknowledge, machines: { leader } }), null)
})

test('a guard makes own quorums only if it decides differently', (t) => {
  for (const { id, implementations } of [leaderMachine, electionMachine])
    for (const [name, usual] of Object.entries(implementations.guards)) {
      if (!/^(has|makes)Quorum/.test(name)) continue
      const ownWith = (guard: (args: unknown) => boolean) =>
        halfQuorums({ ...allMustAcknowledge, machines: { [id]: provide({ guards: { [name]: guard } }) } })
          ?.own
      t.is(
        ownWith((args) => (usual as (args: unknown) => boolean)(args)),
        undefined,
        name,
      )
      t.is(ownWith(() => true)?.length, 1, name)
    }
})

test('a comparison shows the rules that decide', (t) => {
  const version = (variant?: Variant): Version => ({
    name: 'one',
    about: '',
    machines: [],
    rules: new Map(),
    files: new Map(),
    ...(variant === undefined ? {} : { variant }),
  })
  const text = formatDiff(version(), version(flexible), [], [], { width: 100, paint: noPaint })
  t.regex(text, /~ epoch\n +- a majority\n +\+ \(servers\) => servers.length >= 3/)
  t.notRegex(text, /mayLead|nothing differs/)
})

test('majorities decide what a variant does not speak of', (t) => {
  const { quorums, ...usual } = of(changed({}), [1, 2, 3])
  for (const sids of [[], [1], [1, 2], [2, 3], [1, 2, 3]])
    for (const decision of ['epoch', 'write'] as const)
      t.is(isQuorum({ ...usual, quorums: quorums! }, sids, decision), isQuorum(usual, sids, decision))
})

test('a restoration counts the quorums of a variant, and a reconfiguration refuses them', async (t) => {
  const alone = changed({ epoch: (sids) => sids.length >= 1, write: (sids) => sids.length >= 1 })
  const bounds = { servers: 2, epochs: 2, transactions: 0, crashes: 0 }
  const { violations } = await exploreSpace(networkSpace(restoration(bounds, alone)), {
    request: requestOf('restoration'),
  })
  t.is(violations[0]?.violation.rule, 'BROADCAST-28')
  const request = { model: 'reconfiguration', bounds: {}, variant: 'docs/examples/flexible-quorums.ts' }
  await t.throwsAsync(spaceOf(request), { message: /majorities decide, since its members change/ })
})
