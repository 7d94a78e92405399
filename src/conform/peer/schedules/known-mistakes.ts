/**
 * Mutation coverage for `generate-schedule.ts`. Each known bug ("mistake") is a mutant of the spec. This tracks which mutants the chosen
 * schedules expose, and keeps the prefixes that corrupt a mutant's state without a visible effect yet. `choices` is the length of a prefix.
 */
import type { Random } from '../../../base/random/random.js'
import type { KnownMistake } from './mistaken-servers.js'
import { questions } from './questions.js'
import type { ScheduledEnsemble } from './schedule.js'
import type { ScheduleEnding, Question } from './turn.js'

/** A schedule cut after its first `choices` actions. Its `ending` is an invalid packet or a question. */
export interface Prefix {
  readonly choices: number
  readonly ending: ScheduleEnding
}

/** A schedule that exposes a mistake. */
interface Exposure {
  readonly schedule: ScheduledEnsemble
  readonly mistake: KnownMistake
  readonly choices: number
  /** Undefined if a step exposes it, whatever the ending. */
  readonly ending: Question | undefined
}

/** A mistake shows in a step, or in a "question": a final crash, loss of peers or read that reveals the server's history. */
const exposureKey = ({ id }: KnownMistake, by: ScheduleEnding | 'step'): string => `${id} by ${by}`

/** Number of schedules kept for each mistake. */
const maxPaths = 20

export class KnownMistakes {
  private readonly exposed = new Set<string>()
  private readonly nearMisses = new Map<string, ScheduledEnsemble[]>()

  /** For each mistake that no step has exposed yet: schedules in which a faulty server reaches another state than the spec's. */
  pathsNearby(): readonly (readonly ScheduledEnsemble[])[] {
    return [...this.nearMisses].filter(([id]) => !this.exposed.has(`${id} by step`)).map(([, paths]) => paths)
  }

  /** Keeps, for each mutant, the shortest prefix of this schedule that silently corrupts its state. */
  learn(schedule: ScheduledEnsemble): void {
    const known = new Set<string>()
    for (let choices = 1; choices <= schedule.taken.length; choices++) {
      if (!schedule.hasTurnAfter(choices)) continue
      for (const { id } of schedule.hiddenMistakes(choices)) {
        if (known.has(id)) continue
        known.add(id)
        const paths = this.nearMisses.get(id) ?? []
        this.nearMisses.set(id, [...paths, schedule.upTo(choices)].slice(-maxPaths))
      }
    }
  }

  /** The shortest schedule with a new exposure, of a mistake with the fewest exposures so far. */
  exposureIn(candidates: readonly ScheduledEnsemble[], random: Random): Exposure | undefined {
    const found = candidates.flatMap((schedule) => this.exposuresIn(schedule))
    if (found.length === 0) return undefined
    const mistakes = [...new Set(found.map(({ mistake }) => mistake))]
    const timesExposed = ({ id }: KnownMistake) =>
      [...this.exposed].filter((key) => key.startsWith(`${id} `)).length
    const fewest = Math.min(...mistakes.map(timesExposed))
    const drawn = random.pick(mistakes.filter((mistake) => timesExposed(mistake) === fewest))
    return found
      .filter(({ mistake }) => mistake.id === drawn.id)
      .reduce((best, each) => (each.choices < best.choices ? each : best))
  }

  /** Marks the mistakes that this prefix exposes as covered. It executes nothing. */
  run(schedule: ScheduledEnsemble, { choices, ending }: Prefix): void {
    for (const turn of schedule.turns)
      if (turn.choices <= choices)
        for (const { mistake } of turn.divergences) this.exposed.add(exposureKey(mistake, 'step'))
    for (const question of questions)
      if (question === ending)
        for (const mistake of schedule.mistakesShownBy(question, choices))
          this.exposed.add(exposureKey(mistake, question))
  }

  private exposuresIn(schedule: ScheduledEnsemble): readonly Exposure[] {
    const found: Exposure[] = []
    for (const { choices, divergences } of schedule.turns)
      for (const { mistake } of divergences)
        if (!this.exposed.has(exposureKey(mistake, 'step')))
          found.push({ schedule, mistake, choices, ending: undefined })
    for (let choices = 1; choices <= schedule.taken.length; choices++) {
      if (!schedule.hasTurnAfter(choices)) continue
      for (const question of questions) {
        const isNew = (mistake: KnownMistake) => !this.exposed.has(exposureKey(mistake, question))
        for (const mistake of schedule.mistakesShownBy(question, choices, isNew))
          found.push({ schedule, mistake, choices, ending: question })
      }
    }
    return found
  }
}
