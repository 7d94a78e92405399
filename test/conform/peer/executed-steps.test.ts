/** What parts report of generated schedules, and how the next run continues. */
// runner: large
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { parseArguments } from '../../../src/cli/arguments/syntax.js'
import { earlierSchedules, syntax } from '../../../src/cli/conform-peer/conform-peer-command.js'
import { ScheduleGenerator } from '../../../src/conform/peer/schedules/generate-schedule.js'
import { stepOf } from '../../../src/conform/peer/schedules/run-schedules.js'
import { replaySchedule } from '../../../src/conform/peer/schedules/schedule.js'
import { temporaryFolder } from '../../support/folders.js'

test('steps are named with the faults before them', async (t) => {
  const schedules = new ScheduleGenerator(1)
  const { turns, taken } = replaySchedule(await schedules.next())
  const [first] = turns
  t.regex(stepOf(first!, []), /^\S.* [A-Z]+-\d+\S*$/)
  const crash = { kind: 'world', action: { do: 'crash', server: 1 } } as const
  t.is(stepOf({ ...first!, choices: 1 }, [crash, ...taken]), `${stepOf(first!, [])} after crash`)
  t.is(stepOf({ ...first!, choices: 0 }, [crash]), stepOf(first!, []))
})

test('the next run has seeds that no earlier one used', (t) => {
  const file = join(temporaryFolder(t), 'merged.json')
  const run = { verb: 'conform peer', flags: { seed: '5', walks: '21' }, files: {} }
  writeFileSync(file, JSON.stringify({ format: 'zoospec-merged/1', run, reached: ['a'] }))
  t.deepEqual(earlierSchedules(file), { reached: ['a'], next: 8 })
  t.throws(() => parseArguments(syntax, ['--launch', 'false', '--after', file]), {
    message: /--after needs --walks/,
  })
})
