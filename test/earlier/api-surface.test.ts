/** Public modules keep their exports, the members of their types, and the states, events, guards and actions of their machines. */
// runner: computes, alone, large, needs types
import test from 'ava'
import { ApiSurface, readPin } from './api-surface.js'

const surface = new ApiSurface('.')

// The second pin has only what the first lacks.
for (const release of ['5ab5cf12', '18520874'])
  test(`every public name of ${release} is there`, async (t) => {
    t.deepEqual(await surface.findMissing(readPin(`test/earlier/files/${release}/api.txt.gz`)), [])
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
