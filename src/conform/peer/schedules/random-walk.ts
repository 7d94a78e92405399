/** Seeded random walks through the ensemble model, from which the generators choose schedules. The "world" causes faults, elections and requests. */
import type { WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import type { Random } from '../../../base/random/random.js'
import { testedOf } from './initial-disks.js'
import type { ScheduledEnsemble } from './schedule.js'
import type { Action } from './turn.js'

/** The length of a new schedule, per server. */
const choicesPerServer = 24

/** Multiplies the weight of an action of the world. */
export type WalkBias = (action: WorldAction['do']) => number

/** A copy of a schedule with more choices. */
export function extendWalk(
  from: ScheduledEnsemble,
  random: Random,
  bias: WalkBias = () => 1,
): ScheduledEnsemble {
  const schedule = from.upTo(from.taken.length)
  const { servers } = schedule.initial
  const weights = new ChoiceWeights(random, testedOf(servers) - 1, bias)
  const end = from.taken.length === 0 ? choicesPerServer * servers : from.taken.length + choicesPerServer
  for (let count = from.taken.length; count < end; count++) {
    const choices = schedule.choices()
    const total = choices.reduce((sum, each) => sum + weights.of(each), 0)
    let drawn = random.part() * total
    const chosen = choices.find((each) => (drawn -= weights.of(each)) < 0)
    if (chosen === undefined) break
    // Undo a choice after which a real server could step down at any time: its packets would be unpredictable.
    if (schedule.go(chosen) && schedule.isUncertain) schedule.back()
  }
  return schedule
}

/** Weights of the world's actions, relative to {@link delivery}. */
const weights: Readonly<Record<WorldAction['do'], number>> = {
  elect: 6,
  join: 10,
  request: 4,
  snapshot: 0.5,
  'give up': 4,
  'hand over': 0,
  crash: 1,
  start: 4,
  'disk error': 0.3,
  cut: 0,
  heal: 0,
  silence: 0,
  hear: 0,
}
const delivery = 8

const factors = [0.05, 0.3, 1, 1, 3] as const

/**
 * Weights of a schedule's random choices. In each schedule some connections, disks and clients are slow and others fast. This reaches
 * situations that are rare if all are equally fast.
 */
class ChoiceWeights {
  private readonly drawn = new Map<string, number>()

  /** @param tested the process of the server under test */
  constructor(
    private readonly random: Random,
    private readonly tested: number,
    private readonly bias: WalkBias,
  ) {}

  of(action: Action): number {
    if (action.kind === 'world') {
      const { do: what } = action.action as WorldAction
      // Stored baselines name a schedule by its seed, so an action that never occurs must not shift the random numbers.
      if (what === 'hand over') return 0
      return weights[what] * this.factor(what) * this.bias(what)
    }
    if (action.kind === 'local') return delivery * this.factor(`${action.event.type} ${action.process}`)
    const { from, to } = action
    const isTested = from === this.tested || to === this.tested
    return (isTested ? 2 : 1) * delivery * this.factor(`${from} ${to}`)
  }

  private factor(of: string): number {
    const known = this.drawn.get(of) ?? this.random.pick(factors)
    this.drawn.set(of, known)
    return known
  }
}
