/** The benchmark of growth leaves no kind of work out, and marks by its ratios. */
import test from 'ava'
import { silent } from '../../../src/base/platform/logger.js'
import { requestNames } from '../../../src/core/wire/requests.js'
import { backupCommands } from '../../../src/server/admin/backup-commands.js'
import { ensembleCommands } from '../../../src/server/admin/ensemble-commands.js'
import { serverCommands } from '../../../src/server/admin/server-commands.js'
import { AdminMetrics } from '../../../src/server/metrics/admin-metrics.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { words } from '../../../src/server/four-letter/commands.js'
import { sizes } from '../../../tools/bench/growth/bench-growth.js'
import { compareCosts, growthTable } from '../../../tools/bench/growth/growth-table.js'

test('WIRE-85: every request, four-letter word and admin command has a row', (t) => {
  const commands = [
    ...serverCommands,
    ...ensembleCommands,
    ...backupCommands({ config: defaultConfig(), metrics: new AdminMetrics() }, () => 0, silent),
  ]
  const wanted = [
    ...[...requestNames.values(), 'createSession'].map((name) => `request ${name}`),
    ...[...Object.keys(words), 'stmk'].map((name) => `word ${name}`),
    ...commands.map(({ names }) => `command ${names[0]}`),
  ]
  const measured = new Set(sizes.flatMap(({ rows }) => rows.map(({ subject }) => subject)))
  t.deepEqual(
    wanted.filter((subject) => !measured.has(subject)),
    [],
  )
})

test('WIRE-85: time or memory that grows by more than 15 is marked, and garbage is not', (t) => {
  const cost = (ms: number, megabytes: number) => ({ ms, chunkMs: ms, bytes: megabytes << 20 })
  const table = growthTable([
    compareCosts('linear', 1, cost(2, 10), cost(30, 150)),
    compareCosts('time', 1, cost(2, 10), cost(31, 10)),
    compareCosts('memory', 1, cost(2, 10), cost(2, 151)),
    compareCosts('garbage', 1, cost(2, 0), cost(2, 4)),
  ])
  t.deepEqual(table.match(/^\w+(?=.*GROWS$)/gm), ['time', 'memory'])
})
