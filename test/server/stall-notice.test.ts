/** The log tells a busy process from a stopped one. */
import test from 'ava'
import { SystemClock } from '../../src/base/io/system-clock.js'
import { StallNotice } from '../../src/server/maintenance.js'

test('WIRE-85: a stall is blamed on work only if the process used the CPU during that stall', (t) => {
  const lines: string[] = []
  const warn = (_: unknown, line: string): void => void lines.push(line)
  let [still, worked] = [0, 0]
  const clock = Object.assign(new SystemClock(), { stoodStill: () => still, workedInStalls: () => worked })
  const notice = new StallNotice(clock, { debug: warn, info: warn, warn, error: warn })
  for ([still, worked] of [
    [3000, 2500],
    [6000, 2600],
  ] as const)
    notice.tick()
  t.regex(lines[0]!, /^this process was busy for 3\.0 s .* 2\.5 s of CPU time/)
  t.regex(lines[1]!, /^this process did not run for 3\.0 s/)
})

test('WIRE-85: the clock counts the CPU time of a stall', (t) => {
  const clock = new SystemClock()
  const before = clock.workedInStalls()
  for (const began = process.cpuUsage(); process.cpuUsage(began).user < 20_000;);
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 550)
  t.true(clock.workedInStalls() - before >= 20)
})
