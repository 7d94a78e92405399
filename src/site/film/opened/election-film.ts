/** Films the steps of an election's scenario. */
import type { ElectionStep } from '../../../check/scenario/play-election.js'
import { drawEnsemble, type EnsembleState } from '../ensemble/ensemble-picture.js'
import { followMessages, type OnTheirWay } from '../ensemble/follow-messages.js'
import { narrate } from '../ensemble/narrate.js'
import type { EnsembleAction } from '../ensemble/natural-pace.js'
import type { Flight, Frame } from '../picture.js'
import { RecordedFilm } from './recorded-film.js'

/** What the world does to a server, except its start and its crash. */
const causes: Readonly<Record<string, (sid: number, led: boolean) => string>> = {
  look: (sid, led) =>
    led
      ? `Server ${sid} has no quorum of followers, and looks for a leader again.`
      : `Server ${sid} can't reach its leader, and looks for one again.`,
  lapse: (sid) => `Server ${sid} loses its leader, which still leads, and looks for one again.`,
  establish: (sid) => `A quorum has accepted the new epoch, and server ${sid} names it in its vote.`,
}

/** Seconds between two steps. */
const pause = 1.2

export function filmOfElection(steps: readonly ElectionStep[]): RecordedFilm {
  let flights: readonly Flight[] = []
  let onTheirWay: OnTheirWay = new Map()
  const pictureOf = (state: EnsembleState) => ({ ...drawEnsemble(state), clients: [] })
  const first = steps[0]!.before as EnsembleState
  const frames: Frame[] = [{ at: 0, text: '', rules: [], actor: null, picture: pictureOf(first) }]
  for (const [number, { told, ...step }] of steps.entries()) {
    const at = (number + 1) * pause
    const [before, after] = [step.before, step.after] as EnsembleState[]
    const action = step.action as EnsembleAction
    const followed = followMessages(flights, onTheirWay, before!, action, after!, at)
    flights = followed.flights
    const deed = action.kind === 'world' ? (action.action as { readonly do: string }).do : ''
    const led = step.before.locals[told.process!]!.value === 'leading'
    const cause = causes[deed]?.(told.process! + 1, led)
    onTheirWay = followed.onTheirWay
    frames.push({
      at,
      ...narrate(before!, action, after!, told),
      ...(cause === undefined ? {} : { text: cause }),
      actor: `server ${told.process!}`,
      picture: pictureOf(after!),
    })
  }
  return new RecordedFilm({ frames, flights })
}
