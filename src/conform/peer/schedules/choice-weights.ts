/**
 * Weights of a schedule's random choices. In each schedule some connections, disks and clients are slow and others fast. This reaches
 * situations that are rare if all are equally fast.
 */
import type { WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import type { Random } from '../../../base/random/random.js'
import type { Action } from './turn.js'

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

export class ChoiceWeights {
  private readonly drawn = new Map<string, number>()

  /** @param tested the process of the server under test */
  constructor(
    private readonly random: Random,
    private readonly tested: number,
  ) {}

  of(action: Action): number {
    if (action.kind === 'world') {
      const { do: what } = action.action as WorldAction
      // Nothing is drawn for it, so that a seed keeps its schedules.
      if (what === 'hand over') return 0
      return weights[what] * this.factor(what)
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
