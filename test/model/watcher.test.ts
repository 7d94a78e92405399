/**
 * The model test of watches. The server's tables, and then an entire server, get the same requests as the spec's watcher machine: along paths through the machine,
 * and from random programs. After each step their replies, notifications and tables must be equal.
 */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { defaultSettings, releaseSettings } from '../../spec/tree/default-settings.js'
import { modesOf, setIn } from '../../spec/watcher/watch-tables.js'
import { watchTablesMachine } from '../../spec/watcher/watch-tables-machine.js'
import type { Watches } from '../../spec/watcher/watcher-model.js'
import { watchEntryMachine } from '../../src/core/watcher/watch-entry-machine.js'
import { runs } from '../support/runs.js'
import { assertPrograms } from './support/assert-programs.js'
import { assertTaken } from './support/assert-taken.js'
import { type Action, connect, Lockstep } from './support/lockstep.js'
import { TransitionCoverage } from './support/transition-coverage.js'
import { compareStatistics } from './watcher/compare-tables.js'
import { serviceOverMachine } from './watcher/machine-service.js'
import { watcherPaths } from './watcher/paths.js'
import { crowds, programs } from './watcher/programs.js'
import {
  compareJointIndex,
  compareLengths,
  compareSmallSet,
  multimaps,
  setChanges,
} from './watcher/structures.js'
import { compareTableProgram, tableCommands } from './watcher/tables.js'

/** WATCHER-53: the server with `release=3.9`, and without. */
const releases = fc.constantFrom(...Object.values(releaseSettings))

test.serial('the tables’ structures choose their representation by size (WATCHER-82, WIRE-85)', async (t) => {
  const parameters = { numRuns: runs(500) }
  await assertPrograms(setChanges, compareSmallSet, parameters)
  await assertPrograms(setChanges, compareLengths, parameters)
  await fc.assert(fc.property(multimaps, compareJointIndex), parameters)
  t.pass()
})

test.serial(
  'WATCHER-35, WATCHER-54, WATCHER-82: tables of any size have the spec’s watches, and count them',
  async (t) => {
    await assertPrograms(fc.record({ commands: tableCommands, release: releases }), compareTableProgram, {
      numRuns: runs(750),
    })
    t.pass()
  },
)

test.serial(
  'WATCHER-12, WATCHER-36, WATCHER-70: paths through the machine take every transition of spec and server',
  async (t) => {
    const coverage = new TransitionCoverage()
    const service = serviceOverMachine(coverage)
    const paths = [...watcherPaths()]
    await coverage.during(() => {
      for (const { approach, modes, rest } of paths) {
        const pair = new Lockstep(service, defaultSettings)
        play(pair, [connect('a'), connect('b'), ...approach])
        t.deepEqual(setIn(modesOf(pair.state.watches as Watches, '/p', 1)), setIn(modes))
        play(pair, rest)
      }
    })
    t.deepEqual(coverage.missedOutcomes(watchTablesMachine, watchEntryMachine), [])
    assertTaken(
      t,
      coverage.rules(watchTablesMachine),
      `WATCHER-21 WATCHER-22 WATCHER-23 WATCHER-25 WATCHER-30 WATCHER-31 WATCHER-32 WATCHER-33 WATCHER-34
      WATCHER-51 WATCHER-61 WATCHER-62 WATCHER-63 WATCHER-64 WATCHER-70`,
    )
  },
)

const service = serviceOverMachine(new TransitionCoverage())
const agree = ({ commands, release }: { commands: readonly Action[]; release: object }): void =>
  play(new Lockstep(service, { ...defaultSettings, ...release }), [connect('a'), connect('b'), ...commands])

test.serial(
  'WATCHER-35, WATCHER-40, WATCHER-53, WATCHER-54, WATCHER-60: random programs get the spec’s notifications, in its order',
  async (t) => {
    await assertPrograms(fc.record({ commands: programs, release: releases }), agree, { numRuns: runs(600) })
    t.pass()
  },
)

test.serial(
  'WATCHER-35, WATCHER-82: many watchers of a path, and many paths of a watcher, are as in the spec',
  async (t) => {
    await assertPrograms(fc.record({ commands: crowds, release: releases }), agree, { numRuns: runs(15) })
    t.pass()
  },
)

function play(pair: Lockstep, actions: readonly Action[]): void {
  for (const action of actions) {
    pair.perform(action)
    compareStatistics(pair.core.state.watches, pair.state.watches as Watches)
  }
}
