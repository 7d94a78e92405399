/** When a warm-up ends, and the order of the rounds. */
// runner: computes
import test from 'ava'
import { measureWarm, warmUp } from '../../../tools/bench/warm-rounds.js'

const schedule = { rounds: 3, measureMs: 3000, maxWarmUpMs: 180_000, progress: () => {} }

/** A server whose rate follows the seconds that it has been under load. */
function trial(rateAt: (seconds: number) => number, compilesFor = 0, title = '') {
  let seconds = 0
  const measure = (ms: number) => {
    seconds += ms / 1000
    const compilerShare = seconds < compilesFor ? 0.3 : 0
    return Promise.resolve({ throughput: rateAt(seconds), p50: 1, p99: 1, cpuPerRequest: 1, compilerShare })
  }
  return { title, measure }
}

test('a warm-up lasts until the rate has stopped rising', async (t) => {
  t.deepEqual(
    await warmUp(
      trial(() => 100),
      schedule,
    ),
    { ms: 6000, isSteady: true },
  )
  const slow = await warmUp(
    trial((seconds) => 4200 + 200 * Math.min(seconds, 60)),
    schedule,
  )
  t.true(slow.isSteady && slow.ms > 60_000)
})

test('a flat rate doesn’t end the warm-up of a JVM that still compiles', async (t) => {
  const [rounds] = await measureWarm([trial((seconds) => (seconds < 30 ? 100 : 400), 30)], schedule)
  t.deepEqual(
    rounds!.map(({ throughput }) => throughput),
    [400, 400, 400],
  )
})

test('a warm-up that reaches its limit is marked', async (t) => {
  t.deepEqual(
    await warmUp(
      trial((seconds) => seconds),
      schedule,
    ),
    { ms: 180_000, isSteady: false },
  )
})

test('all servers warm up first, and the order of the rounds alternates', async (t) => {
  const lines: string[] = []
  const progress = (line: string) => lines.push(line.replace(/ .* (\w):.*/, ' $1'))
  await measureWarm([trial(() => 1, 0, 'a'), trial(() => 2, 0, 'b')], { ...schedule, rounds: 2, progress })
  t.deepEqual(lines, ['warm-up a', 'warm-up b', 'round a', 'round b', 'round b', 'round a'])
})
