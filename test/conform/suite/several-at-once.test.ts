/** Cases and schedules are run several at once. */
// runner: computes
import { setImmediate as nextTurn } from 'node:timers/promises'
import test from 'ava'
import { severalAtOnce } from '../../../src/conform/suite/scripted-cases.js'

test('no more items begin after one has thrown', async (t) => {
  const begun: number[] = []
  const work = async (item: number): Promise<void> => {
    begun.push(item)
    if (item === 1) throw new Error('no server')
    await nextTurn()
  }
  await t.throwsAsync(severalAtOnce([1, 2, 3, 4], 2, work), { message: 'no server' })
  await nextTurn()
  t.deepEqual(begun, [1, 2])
})
