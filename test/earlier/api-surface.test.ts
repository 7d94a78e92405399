/** Public modules keep their exports, the members of their types, and the states, events, guards and actions of their machines. */
// runner: computes, alone, large, needs types
import test from 'ava'
import { ApiSurface, readPin } from './api-surface.js'

const surface = new ApiSurface('.')

// Each pin has only what the earlier ones lack.
for (const release of ['5ab5cf12', '18520874', '557b43db'])
  test(`every public name of ${release} is there`, async (t) => {
    t.deepEqual(await surface.findMissing(readPin(`test/earlier/files/${release}/api.txt.gz`)), [])
  })

/** The table of models, and the world that the checker passes to invariants. Programs only read them (docs/importing.md). */
const onlyRead = /^\.\/variant ModelStates(:| lease )/

for (const release of ['18520874', '557b43db'])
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
