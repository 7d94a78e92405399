/** Model-based testing for `zoospec conform peer --walks`: runs generated event sequences ("schedules") on a server, and shrinks failing ones. */
import { onOtherPorts } from '../../io/retried-process.js'
import { DeviationError } from '../../suite/oracle/deviation.js'
import { headingOf, type RunOptions, severalAtOnce } from '../../suite/scripted-cases.js'
import type { Result } from '../../suite/result.js'
import { Stage, type StageOptions } from '../stage.js'
import { situationOf } from './generate-schedule.js'
import { replaySchedule } from './schedule.js'
import type { Schedule, Action, ScheduleTurn } from './turn.js'
import { ScheduleRun } from './schedule-run.js'
import { generateSchedules } from './schedule-sequence.js'
import { entireChange } from './variant/differences.js'
import type { PeerVariant } from './variant/peer-variant.js'
import { unsuitable } from '../../suite/skip.js'

interface ScheduleOptions extends StageOptions, RunOptions {
  readonly seed: number
  /** How many are run. */
  readonly schedules: number
  /** How many of the seed's schedules are left out before them. */
  readonly skipped?: number
  /** Milliseconds for shortening a failing schedule; without it none is shortened. */
  readonly shorteningTime?: number
  /** The change of the protocol that the server is to have. */
  readonly variant?: PeerVariant | undefined
}

interface Outcome {
  readonly result: Omit<Result, 'case' | 'seconds'>
  /** How many of the schedule's actions (its "choices") were executed before the run ended. */
  readonly choices: number
}

export async function runSchedules(options: ScheduleOptions): Promise<readonly Result[]> {
  const schedules = generateSchedules(options.seed, options.variant)
  const results: Result[] = []
  /** Only the first schedule for a rule is shortened. */
  const shown = new Set<string>()
  const { skipped = 0 } = options
  // Each schedule depends on those before it.
  for (let left = skipped; left > 0; left--) await schedules.next()
  const places = Array.from({ length: options.schedules }, (_, at) => at)
  await severalAtOnce(places, options.atOnce, async (at) => {
    const began = performance.now()
    const { value: schedule } = await schedules.next()
    let outcome = await run(schedule, options)
    const rule = outcome.result.deviation?.rule
    if (rule !== undefined && !shown.has(rule)) {
      shown.add(rule)
      outcome = await shorten(schedule, outcome, options)
    }
    const name = `schedule ${skipped + at + 1} of seed ${options.seed}`
    const heading = headingOf({ name, rules: [], file: 'src/conform/peer/schedules' })
    const result = { case: heading, ...outcome.result, seconds: (performance.now() - began) / 1000 }
    results[at] = result
    options.ended?.(result)
  })
  return results
}

/** Choices that the spec no longer allows are left out. */
const run = (schedule: Schedule, options: StageOptions): Promise<Outcome> =>
  onOtherPorts(() => runOnStage(schedule, options))

async function runOnStage(schedule: Schedule, options: StageOptions): Promise<Outcome> {
  const ensemble = replaySchedule(schedule)
  // Only a server that has to give up needs short limits. Otherwise they would end long schedules early.
  const givesUp = ensemble.turns.some(({ event }) => event.type === 'GIVE_UP')
  const awaited = givesUp ? (['initLimit', 'syncLimit'] as const) : []
  const stage = await Stage.set({ servers: schedule.initial.servers, awaited }, options)
  const executed = new ScheduleRun(stage)
  let outcome: Pick<Result, 'outcome' | 'skip' | 'why' | 'deviation'> = { outcome: 'passed' }
  try {
    await stage.run(() => executed.run(ensemble))
  } catch (error) {
    if (!(error instanceof DeviationError)) throw error
    const { rule, code, message: why, allowed } = error
    outcome =
      executed.excuse === undefined
        ? { outcome: 'failed', deviation: { rule, code, why, allowed, line: undefined } }
        : { outcome: 'skipped', skip: unsuitable(executed.excuse), why: executed.excuse }
  }
  const { turns, taken } = ensemble
  const { choices } = executed
  const decided = [...new Set(turns.flatMap(({ rules }) => rules))]
  const steps = [
    ...new Set(turns.filter((turn) => turn.choices <= choices).map((turn) => stepOf(turn, taken))),
  ]
  const changes = { visible: executed.changes.list('visible'), batched: executed.changes.list('batched') }
  const differs = turns.some(
    (turn) =>
      turn.choices <= choices &&
      turn.differences.some(({ change, effect }) => change === entireChange && effect === 'visible'),
  )
  const ofVariant = schedule.initial.variant && { changes, ...(differs && { differsFromSpec: differs }) }
  return { result: { ...outcome, transcript: stage.transcript.lines, decided, steps, ...ofVariant }, choices }
}

/** Delta debugging: removes ever smaller blocks of choices, as long as the same rule is violated. */
async function shorten(
  { initial, choices, ending }: Schedule,
  broken: Outcome,
  options: ScheduleOptions,
): Promise<Outcome> {
  const until = performance.now() + (options.shorteningTime ?? 0)
  // Later choices don't matter.
  let [best, found] = [choices.slice(0, broken.choices), broken]
  for (let size = best.length >> 1; size > 0; size >>= 1) {
    for (let at = best.length - size; at >= 0 && performance.now() < until; at -= size) {
      const fewer = [...best.slice(0, at), ...best.slice(at + size)]
      const outcome = await run({ initial, choices: fewer, ending }, options)
      if (outcome.result.deviation?.rule === broken.result.deviation?.rule) [best, found] = [fewer, outcome]
    }
  }
  return found
}

const faults: readonly string[] = ['crash', 'cut', 'disk error']

/**
 * Names what the server under test did in a schedule, for reports of what was covered.
 * The situation of a turn, with the kinds of faults before it. @param choices those of its schedule
 */
export function stepOf(turn: ScheduleTurn, choices: readonly Action[]): string {
  const before = choices
    .slice(0, turn.choices)
    .flatMap((choice) => (choice.kind === 'world' ? [(choice.action as { readonly do: string }).do] : []))
  const found = faults.filter((fault) => before.includes(fault))
  const situation = situationOf(turn).replace(/ +/g, ' ').trim()
  return found.length === 0 ? situation : `${situation} after ${found.join(', ')}`
}
