/**
 * No list in `zoo.cfg` and no copied folder splits a simulated ensemble, and servers that guess their members are exposed.
 * `OPERATOR_SEEDS=n` takes n seeds, and prints what the operator did.
 */
// runner: computes, large
import { readFileSync } from 'node:fs'
import test from 'ava'
import { drawSchedule, faultTypes } from '../../src/simulate/ensemble/draw-schedule.js'
import { withSettings } from '../../src/simulate/ensemble/draw-settings.js'
import {
  configTypes,
  type DataCopy,
  type ListEdit,
  operatorTypes,
  type Schedule,
  type TimedFault,
} from '../../src/simulate/ensemble/fault.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { readSchedule, scheduleText } from '../../src/simulate/ensemble/schedule-file.js'
import { firstSeed, isNight } from '../support/runs.js'
import { runWith } from '../support/simulation/mutated-run.js'

const seeds = Number(process.env['OPERATOR_SEEDS'] ?? (isNight ? 200 : 1))

const scripted = (servers: number, ...faults: TimedFault[]): Schedule => ({
  seed: 1,
  servers,
  observers: 3 - servers,
  clients: 1,
  duration: faults.at(-1)!.at + 500,
  faults,
})
const reconfigure = (at: number, voters: number[], observers: number[] = []): TimedFault => ({
  at,
  fault: { type: 'reconfigure', voters, observers, moved: [] },
})
const edit = (at: number, sid: number, change: Partial<ListEdit>): TimedFault => ({
  at,
  fault: {
    type: 'editList',
    sid,
    list: 'current',
    pick: 0,
    spelling: 'same',
    file: 'zoo.cfg',
    reconfigEnabled: true,
    ifRefused: 'list',
    for: 100,
    ...change,
  },
})
const copy = (at: number, change: Partial<DataCopy>): TimedFault => ({
  at,
  fault: {
    type: 'copyData',
    from: [1, 2, 3],
    files: 'version-2',
    list: 'kept',
    reconfigEnabled: true,
    override: false,
    ...change,
  },
})
/** An observer can't become a voter in one step. */
const grow = [reconfigure(500, [1]), reconfigure(2000, [1, 2, 3])]

for (const [title, schedule, outcome, mistake, found] of [
  [
    'a respelled first list makes no second leader',
    scripted(1, ...grow, edit(3000, 1, { list: 'first', spelling: 'respelled' })),
    { 'refusal, then the advised list': 1 },
    'respelled-list-taken-for-a-copy',
    /^(BROADCAST-70|RECONFIGURATION-81): server 1 leads/,
  ],
  [
    'a test ensemble with a copy of version-2 never contacts the original',
    scripted(1, ...grow, copy(3000, {})),
    { 'refusal of a copy, then override': 3 },
    'copied-reconfig-taken-for-its-own',
    /^RECONFIGURATION-56: copy\d connects to server\d/,
  ],
  [
    'a static list with a foreign observer is refused',
    scripted(
      3,
      reconfigure(2000, [2, 3], [1]),
      edit(3000, 3, { list: 'partlyForeign', reconfigEnabled: false }),
      edit(5000, 1, {}),
    ),
    { 'refusal, then the advised list': 1 },
    'static-list-with-a-foreign-observer',
    /^RECONFIGURATION-56: server3 connects to copy1/,
  ],
  [
    'a server accepts the zoo.cfg that it maintains',
    scripted(1, ...grow, { at: 3000, fault: { type: 'crash', sid: 1, kind: 'kill', for: 100 } }),
    { 'refusal, then the advised list': undefined },
    'maintained-zoo-cfg-refused',
    /^RECONFIGURATION-52: server 1 refuses a zoo.cfg that it has written/,
  ],
] as const)
  test.serial(`RECONFIGURATION-56: ${title}`, async (t) => {
    t.like(await runSchedule(schedule), { violation: undefined, operator: outcome })
    const { violation } = await runWith(mistake, schedule, { followsProof: false })
    t.regex(`${violation?.rule}: ${violation?.message}`, found)
  })

test.serial(
  'RECONFIGURATION-52: a sole voter that lists only itself starts under another spelling',
  async (t) => {
    const schedule = scripted(3, reconfigure(2000, [2]), edit(4000, 2, { spelling: 'respelled' }))
    t.like(await runSchedule(schedule), {
      violation: undefined,
      operator: { 'return to a static list': 1, 'refusal, then the advised list': undefined },
    })
  },
)

test.serial(
  'RECONFIGURATION-52: the others reach a sole voter again once the operator has replaced its wildcard address',
  async (t) => {
    const wildcard = edit(4000, 1, { list: 'alone', spelling: 'wildcard' })
    t.like(await runSchedule(scripted(3, reconfigure(2000, [1], [2]), wildcard)), {
      violation: undefined,
      operator: { 'return to a static list': 1, 'override of a server that lags': 3 },
    })
  },
)

test.serial('RECONFIGURATION-56: a copy with wildcards and an empty server serves on its own', async (t) => {
  const schedule = scripted(1, ...grow, copy(3000, { from: [1, 2], files: 'folder', list: 'wildcard' }))
  t.like(await runSchedule(schedule), {
    violation: undefined,
    operator: { 'refusal of a copy, then override': 2 },
  })
})

test.serial(
  'RECONFIGURATION-53: an override and a return to static lists keep all writes, and end the proof',
  async (t) => {
    const schedule = scripted(
      1,
      ...grow,
      ...[1, 2, 3].map((sid) => edit(2500 + 500 * sid, sid, { reconfigEnabled: false })),
      { at: 7000, fault: { type: 'overrideMembers', voters: [2] } },
    )
    const result = await runSchedule(schedule, { followsProof: true })
    t.like(result, {
      violation: undefined,
      operator: { 'return to a static list': 3, 'override of all servers': 1 },
    })
    t.regex(result.proof!.excluded!, /server 1 may return to a static list/)
  },
)

test.serial(
  'RECONFIGURATION-50: a server that has missed the return to static lists gets the list from the operator',
  async (t) => {
    const schedule = readSchedule(readFileSync('test/simulate/missed-static-list.json', 'utf8'))
    t.like(await runSchedule(schedule), {
      violation: undefined,
      operator: { 'override of a server that lags': 1 },
    })
  },
)

test.serial(
  'BROADCAST-105: a static leader with a pending reconfig accepts a learner with the overridden one',
  async (t) => {
    const schedule = readSchedule(readFileSync('test/simulate/overridden-learner.json', 'utf8'))
    t.is((await runSchedule(schedule)).violation, undefined)
  },
)

test.serial(
  'RECONFIGURATION-55: a server that has kept its list under a static leader leads with it',
  async (t) => {
    const schedule = readSchedule(readFileSync('test/simulate/kept-list-leads.json', 'utf8'))
    t.is((await runSchedule(schedule)).violation, undefined)
  },
)

test.serial(
  'RECONFIGURATION-52: a sole voter may refuse the list that it advised before a reconfig',
  async (t) => {
    const schedule = readSchedule(readFileSync('test/simulate/outdated-advice.json', 'utf8'))
    t.is((await runSchedule(schedule)).violation, undefined)
  },
)

test.serial(
  'a lone copy that waits for a quorum of the original list gets an override (HISTORY-31)',
  async (t) => {
    const alone = copy(2000, { list: 'alone', reconfigEnabled: false, override: true })
    const { violation, operator } = await runSchedule(scripted(3, alone, copy(4000, {})))
    t.is(violation, undefined)
    t.like(operator, { 'no leader among copies, then override': 1 })
  },
)

function drawOperator(seed: number): Schedule {
  const [servers, observers] = (
    [
      [1, 2],
      [3, 0],
      [3, 2],
    ] as const
  )[seed % 3]!
  // Without other faults, more reconfigs are committed between the edits.
  const types =
    seed % 2 === 1 ? (['reconfigure', ...operatorTypes] as const) : [...faultTypes(), ...configTypes]
  const drawn = drawSchedule(seed, { servers, observers, clients: 1, duration: 30_000 }, types)
  return seed % 4 === 0 ? withSettings(drawn) : drawn
}

test.serial(
  'a copy with later writes refuses the leader of the others, and is emptied (HISTORY-22)',
  async (t) => {
    const { violation, operator } = await runSchedule(drawOperator(18025272))
    t.is(violation, undefined)
    t.like(operator, { 'a copy refuses the leader, then it is emptied': 1 })
  },
)

test.serial(
  'an operator makes no server the sole voter that has missed an epoch (RECONFIGURATION-53)',
  async (t) => {
    t.is((await runSchedule(drawOperator(18021714))).violation, undefined)
  },
)

test.serial(
  'RECONFIGURATION-56: a drawn operator leaves one ensemble, with all acknowledged writes',
  async (t) => {
    t.timeout(60_000 * (seeds + 1))
    const first = firstSeed(seeds)
    const counts: Record<string, number> = {}
    for (let seed = first; seed < first + seeds; seed++) {
      const schedule = drawOperator(seed)
      const { violation, operator, reconfigurations } = await runSchedule(schedule)
      t.is(violation?.message, undefined, scheduleText(schedule))
      for (const [what, count] of Object.entries({ ...operator, reconfig: reconfigurations }))
        counts[what] = (counts[what] ?? 0) + count
    }
    if (seeds > 1)
      console.log(`seeds ${first} to ${first + seeds - 1}`, Object.fromEntries(Object.entries(counts).sort()))
    t.true(counts['reconfig']! > 0 || seeds === 1)
  },
)

test('a schedule file keeps the acts of an operator, and refuses impossible ones', (t) => {
  const read = (fault: TimedFault) => readSchedule(scheduleText(scripted(3, fault)))
  for (const fault of [edit(0, 1, {}), copy(0, {})]) t.deepEqual(read(fault).faults, [fault])
  t.throws(() => read(copy(0, { from: [1] })), {
    message: /from must be a list of 2 or 3 servers, found \[1\]/,
  })
  t.throws(() => read({ at: 0, fault: { type: 'overrideMembers', voters: [] } }), { message: /one or more/ })
  t.throws(() => read(edit(0, 1, { reconfigEnabled: 'yes' as never })), { message: /true or false/ })
})
