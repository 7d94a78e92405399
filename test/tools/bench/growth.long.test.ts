/** The benchmark of growth on a real server. */
// runner: alone
import test from 'ava'
import { benchGrowth } from '../../../tools/bench/growth/bench-growth.js'
import { create, inMultis, read, request, type Row, send, times } from '../../../tools/bench/growth/sizes.js'

const build = send((n) => inMultis(n, (at) => create(`/${at}`)))
const measure = (...rows: Row[]) =>
  benchGrowth(
    () => true,
    () => {},
    [{ name: 'znodes', n: 2000, build, rows }],
  )

test('WIRE-85: work that grows a hundredfold is marked, and constant work is not', async (t) => {
  const square = request((n) => times(n / 500, () => read('getChildren', '/')))
  const constant = request(() => times(1000, () => read('exists', '/')))
  t.deepEqual(
    (await measure(square, constant)).map(({ isMarked }) => isMarked),
    [true, false],
  )
})

test('WIRE-85: a row whose request fails has no result', async (t) => {
  await t.throwsAsync(measure(request(() => [read('getData', '/missing')])), {
    message: 'request getData: znodes, at 20000: getData was answered with the code -101; expected 0',
  })
})
