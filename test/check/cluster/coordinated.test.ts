/** Coordinated processes come to the result of one process, also when one of them is lost. */
// runner: computes, large
import test from 'ava'
import type { CheckResult } from '../../../src/check/engine/check-result.js'
import type { ModelRequest } from '../../../src/check/model/counterexample.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { ClusterProcess } from '../../../src/check/io/cluster/cluster-process.js'
import type { ProcessOptions } from '../../../src/check/io/cluster/part-tasks.js'
import { Coordinator } from '../../../src/check/io/cluster/coordinator.js'
import { temporaryFolder } from '../../support/folders.js'
import { MemoryBroker } from '../../support/memory-mailboxes.js'

const identityOf = (request: ModelRequest) => ({
  request,
  files: {},
  space: request.model,
  reductions: [],
  fingerprintBits: 32,
})

function cluster(request: ModelRequest, of: number, options: Partial<ProcessOptions> = {}) {
  const broker = new MemoryBroker()
  const identity = identityOf(request)
  const start = (number: number, signal?: AbortSignal) =>
    new ClusterProcess(broker.mailboxes(), {
      number,
      of,
      identity,
      maxViolations: 1,
      memoryLimit: Infinity,
      makeSpace: () => spaceOf(request),
      ...options,
      ...(signal === undefined ? {} : { signal }),
    }).takePart()
  const coordinate = async (): Promise<CheckResult> => {
    const space = await spaceOf(request)
    const saves = options.checkpoint !== undefined
    const coordinator = new Coordinator(broker.mailboxes(), {
      of,
      request,
      identity,
      space,
      maxViolations: 1,
      saves,
    })
    const result = await coordinator.coordinate()
    coordinator.end(result.verdict, 0)
    return result
  }
  return { broker, start, coordinate }
}

const small: ModelRequest = {
  model: 'ensemble',
  bounds: { servers: 2, epochs: 2, transactions: 1, crashes: 0 },
}

const summary = ({ verdict, generated, distinct, depth, levels, exhausted, covered }: CheckResult) => ({
  verdict,
  generated,
  distinct,
  depth,
  levels,
  exhausted,
  waived: covered.waived,
  taken: covered.transitions.filter(({ taken }) => taken > 0).length,
})

test('the result of three processes is that of one', async (t) => {
  const alone = await exploreSpace(await spaceOf(small), { request: small })
  const { start, coordinate } = cluster(small, 3)
  const ends = [0, 1, 2].map((number) => start(number))
  const result = await coordinate()
  t.deepEqual(summary(result), summary(alone))
  t.is(result.cluster!.processes, 3)
  // Each state is sent at most once by each of the others.
  t.true(result.cluster!.travelled > 0 && result.cluster!.travelled <= 2 * result.distinct)
  t.true(result.cluster!.waiting > 0 && result.cluster!.waiting < 1)
  t.like(await Promise.all(ends), [{ verdict: 'holds' }, { verdict: 'holds' }, { verdict: 'holds' }])
})

test('the result names the excuses that a process has used', async (t) => {
  const bounds = { servers: 2, epochs: 1, transactions: 0, crashes: 1 }
  const { start, coordinate } = cluster({ model: 'ensemble', bounds }, 2)
  void [0, 1].map((number) => start(number))
  t.deepEqual((await coordinate()).covered.waived, ['no election'])
})

test('a counterexample is as short as that of one process', async (t) => {
  const request = { model: 'value', bounds: {}, variant: 'spec/variants/curator-311.ts' }
  const alone = await exploreSpace(await spaceOf(request), { request })
  const { start, coordinate } = cluster(request, 2)
  void [0, 1].map((number) => start(number))
  const { verdict, violations } = await coordinate()
  t.is(verdict, 'violated')
  t.is(violations[0]!.violation.rule, alone.violations[0]!.violation.rule)
  t.is(violations[0]!.steps.length, alone.violations[0]!.steps.length)
})

test('a process that is started again joins the run, and a lost broker costs only time', async (t) => {
  const folder = temporaryFolder(t)
  const alone = await exploreSpace(await spaceOf(small), { request: small })
  const { broker, start, coordinate } = cluster(small, 2, { checkpoint: folder })
  const [first, others] = [new AbortController(), new AbortController()]
  const happened: string[] = []
  void start(0, others.signal)
  void start(1, first.signal)
  // About 20 messages are sent for a level.
  broker.at(90, () => {
    happened.push('killed')
    first.abort()
    setTimeout(() => void start(1, others.signal), 20)
  })
  broker.at(220, () => {
    happened.push('restarted')
    void broker.restart()
  })
  t.deepEqual(summary(await coordinate()), summary(alone))
  t.deepEqual(happened, ['killed', 'restarted'])
})
