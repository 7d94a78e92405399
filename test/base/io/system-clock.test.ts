/** Timers of any length: Node's fire at once above 2^31 - 1 ms, which is less than 25 days. */
// runner: computes, alone
import { createRequire } from 'node:module'
import test, { type ExecutionContext } from 'ava'
import type { Timers } from '../../../src/base/io/real-time.js'
import { SystemClock } from '../../../src/base/io/system-clock.js'

const hour = 3_600_000

// Sinon's timers overflow as Node's do. The package has no types.
const sinon = createRequire(import.meta.url)('sinon') as {
  useFakeTimers(options: object): Timers & { tick(ms: number): void; restore(): void }
}

function fakeTimers(t: ExecutionContext) {
  const timers = sinon.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'],
  })
  t.teardown(() => timers.restore())
  return timers
}

for (const hours of [1, 596, 597, 720, 8760]) {
  test.serial(`an interval of ${hours} hours fires every ${hours} hours, and not earlier`, (t) => {
    const timers = fakeTimers(t)
    let count = 0
    const cancel = new SystemClock(undefined, timers).every(hours * hour, () => count++)
    for (let turn = 0; turn < 3; turn++) {
      for (let passed = 1; passed < hours; passed++) timers.tick(hour)
      timers.tick(hour - 1)
      t.is(count, turn)
      timers.tick(1)
      t.is(count, turn + 1)
    }
    cancel()
    for (let passed = 0; passed < 2 * hours; passed++) timers.tick(hour)
    t.is(count, 3)
  })
}

test.serial('an interval that its own action cancels does not fire again', (t) => {
  const timers = fakeTimers(t)
  let count = 0
  const cancel = new SystemClock(undefined, timers).every(700 * hour, () => {
    count++
    cancel()
  })
  for (let passed = 0; passed < 2000; passed++) timers.tick(hour)
  t.is(count, 1)
})
