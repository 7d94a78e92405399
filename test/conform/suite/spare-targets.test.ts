/** Cases that need a target alone are shared among several targets, in an order that saves restarts. */
import test, { type ExecutionContext } from 'ava'
import { UnusableTarget } from '../../../src/conform/io/unusable-target.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { CaseQueue } from '../../../src/conform/suite/run/plan-queue.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import type { SpareTarget } from '../../../src/conform/suite/target/target.js'
import { Interrupted } from '../../../src/conform/suite/run/open-target.js'
import { startFaultyServer } from '../../support/faulty-server.js'

const text = ['one', 'two', 'three'].map((title) => `# TREE-41: ${title}\na: create /x\n`).join('\n')
const cases = parseCases(text, 'own.txt').map((each) => ({ ...each, destructive: '' }))

/** @param renew is called after each of the cases */
async function startTarget(t: ExecutionContext, renew = async () => {}) {
  const server = await startFaultyServer({})
  let isStopped = false
  t.teardown(() => {
    isStopped = true
    return server.stop()
  })
  const control = { kill: server.kill, start: server.start, renew, hasEnded: () => isStopped }
  return { addresses: [{ host: '127.0.0.1', port: server.port }], control }
}

/** The first case of the main target lasts until the spare has been stopped. */
async function runWithSpare(
  t: ExecutionContext,
  afterCase: () => void,
  signal = new AbortController().signal,
) {
  let stop!: () => void
  const stopped = new Promise<void>((resolve) => (stop = resolve))
  const { addresses, control } = await startTarget(t, () => stopped)
  const other = await startTarget(t, async () => afterCase())
  const spare: SpareTarget = (work) => work(other.addresses, other.control).finally(stop)
  return runSuite(addresses, cases, { control, signal }, [spare])
}

test('a spare target runs cases while the main one is busy, and the results keep their order', async (t) => {
  let onSpare = 0
  const { results } = await runWithSpare(t, () => onSpare++)
  t.is(onSpare, 2)
  t.deepEqual(
    results.map((each) => [each.case, each.outcome]),
    cases.map((each) => [each, 'passed']),
  )
})

test('an interruption during a case of a spare target has a result for each case', async (t) => {
  const ending = new AbortController()
  const run = runWithSpare(t, () => ending.abort(), ending.signal)
  t.is((await t.throwsAsync(run, { instanceOf: Interrupted })).results.length, 3)
})

test("the main target runs all cases if a spare doesn't start", async (t) => {
  const { addresses, control } = await startTarget(t)
  const spare = () => Promise.reject(new UnusableTarget('out of memory'))
  const { results } = await runSuite(addresses, cases, { control }, [spare])
  t.deepEqual(
    results.map(({ outcome }) => outcome),
    ['passed', 'passed', 'passed'],
  )
})

test('a target keeps its configuration while it can, and two targets change to different ones', (t) => {
  const queue = new CaseQueue(['a1', 'b1', 'c1', 'a2', 'b2', 'c2'], (name) => [name[0]!])
  const taken = ['c', 'c', 'c', 'c', 'b', 'a', 'a'].map((line) => queue.take([line]))
  t.deepEqual(taken, ['c1', 'c2', 'a1', 'b1', 'b2', 'a2', undefined])
})
