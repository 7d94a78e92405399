/** Public modules keep their exports, the members of their types, and the states, events, guards and actions of their machines. */
// runner: computes, alone, large, needs types
import test from 'ava'
import { ApiSurface, readPin } from './api-surface.js'
import { findChanged } from './machine-surface.js'

const surface = new ApiSurface('.')

/** Programs of 94b87f46 switch over two values of `Excuse`, and 45775178 had these too. They now belong to `Exemption`. */
const widenedExcuse = ['no_election', 'no_round', 'no_override', 'no_call', 'not_asked'].map(
  (value) => `./model Excuse: '${value}'`,
)

// Each pin has only what the earlier ones lack.
for (const release of ['5ab5cf12', '18520874', '557b43db', 'df7baa61', '94b87f46', '45775178'])
  test(`every public name of ${release} is there`, async (t) => {
    const missing = await surface.findMissing(readPin(`test/earlier/files/${release}/api.txt.gz`))
    t.deepEqual(missing, release === '45775178' ? widenedExcuse : [])
  })

/** The table of models, and the world that the checker passes to invariants. Programs only read them (docs/importing.md). */
const onlyRead = /^\.\/variant ModelStates(:| lease )/

for (const release of ['18520874', '557b43db', 'df7baa61', '94b87f46', '45775178'])
  test(`no public type of ${release} requires another member`, (t) => {
    const required = surface.findNewlyRequired(readPin(`test/earlier/files/${release}/required.txt.gz`))
    t.deepEqual(
      required.filter((line) => !onlyRead.test(line)),
      [],
    )
  })

test('a newly required member is reported, also in one case of a union', (t) => {
  const input = './spec/session/ensemble/lease-machine LeaseInput'
  t.deepEqual(surface.findNewlyRequired([[input, ['timeout,trustsAnyAnswer']]]), [
    `${input}: stopsOnDisconnect`,
  ])
  t.deepEqual(surface.findNewlyRequired([['. Request', ['ping.op', 'sync.op']]]), ['. Request: sync.path'])
})

test('a missing module, export, member or state is reported', async (t) => {
  const gone = [
    ['./gone', ['Leader']],
    ['./broadcast =', ['LeaderEvent']],
    ['./broadcast LeaderEvent', ['LEAD.learner']],
    ['./broadcast LeaderEvent CLOSED.learner', ['queue']],
    ['./spec/acl/permission-machine = permissionMachine', ['fourthCheck']],
  ] as const
  t.is((await surface.findMissing(gone)).length, gone.length)
})

/** These releases contradict each other in three places. `variants.test.ts` has the variants of both. */
const contradictions = {
  '557b43db': [
    'leaderMachine discovery awaitingLearners on OBSERVERINFO: !RECONFIGURATION-47/acceptingEpoch/makesQuorumConnected BROADCAST-21//isAdmitted',
  ],
  df7baa61: ['leaderMachine (actions) refuse: ACKEPOCH', 'serverMachine (actions) adoptMembers: ELECTED'],
  '94b87f46': [],
  '45775178': [],
}

for (const [release, expected] of Object.entries(contradictions))
  test(`the transitions of ${release} keep their numbers, and its guards and actions their events`, async (t) => {
    const pin = readPin(`test/earlier/files/${release}/machines.txt.gz`)
    t.deepEqual(findChanged(pin, await surface.listMachines()), expected)
  })

test('swapped transitions are reported, and so is a second one that is no exception', (t) => {
  const isChanged = (pinned: string, today: string) =>
    findChanged([['on', pinned.split(' ')]], [['on', today.split(' ')]]).length > 0
  t.true(isChanged('A//a A//b', 'A//b A//a'))
  t.true(isChanged('A//a', 'A//a B//'))
  t.false(isChanged('A//', 'A//a !B//'))
})
