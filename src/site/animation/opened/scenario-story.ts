/** Converts a scenario file of the spec to an animation in scenes (a "story"). Each comment of the file begins a scene. */
import { tellScenario, type ScenarioDescription } from '../../../check/scenario/told-scenario.js'
import type { Scene, Story } from '../chapters/chapter.js'
import { EnsembleAnimation } from '../ensemble/ensemble-animation.js'
import type { EnsembleAction } from '../ensemble/natural-pace.js'
import type { ElectionStep } from '../../../check/scenario/run-election.js'
import { drawEnsemble, type EnsembleState } from '../ensemble/ensemble-picture.js'
import { followMessages, type FlightsByChannel } from '../ensemble/follow-messages.js'
import { narrate } from '../ensemble/narrate.js'
import type { Flight, Frame } from '../picture.js'
import { animationOfClientScenario } from './client-scenario-animation.js'
import { RecordedAnimation } from './recorded-animation.js'
import { capitalize } from '../../../base/text/capitalize.js'

/** Throws an Error for an invalid file. */
export function scenarioStory(text: string, file: string): Story {
  const { processes, blocks, model, election, start } = skipStartup(tellScenario(text, file))
  const steps = blocks.flatMap((block) => block.steps)
  const maker =
    election !== undefined
      ? animationOfElection(election)
      : model === undefined
        ? animationOfClientScenario(processes, steps)
        : new EnsembleAnimation(model, start)
  if (maker instanceof EnsembleAnimation) for (const { action } of steps) maker.take(action as EnsembleAction)
  const { frames } = maker.animation
  const scenes: Scene[] = []
  let taken = 0
  // The first comment may stand above the setup, which has no steps.
  let above = ''
  for (const { about: comment, steps: own } of blocks) {
    const about = `${above} ${comment}`.trim()
    above = own.length > 0 ? '' : about
    if (about !== '' && own.length > 0)
      scenes.push({
        from: scenes.length === 0 ? 0 : frames[taken + 1]!.at,
        title: titleOf(file),
        text: about,
        // Each vote of an election, and each acknowledgement of a reconfig, gets its own caption.
        ...(election === undefined && start === undefined ? {} : { detail: 'steps' }),
      })
    taken += own.length
  }
  return { maker, scenes: scenes.length > 0 ? scenes : [{ from: 0, title: titleOf(file), text: '' }] }
}

/** An animation of a reconfig begins with a running ensemble: the first steps are skipped if their block is quiet. */
function skipStartup(
  scenario: ScenarioDescription,
): ScenarioDescription & { readonly start?: EnsembleState } {
  const { blocks, model } = scenario
  const [startup, ...rest] = blocks.filter(({ steps }) => steps.length > 0)
  if (model === undefined || startup?.isQuiet !== true) return scenario
  if (!rest.some(({ steps }) => steps.some(({ action }) => isReconfig(action as EnsembleAction))))
    return scenario
  let start = model.initial()[0] as EnsembleState
  for (const { action } of startup.steps) start = model.next(start, action) as EnsembleState
  // An animation can only draw the messages that were sent in it.
  if (start.channels.flat(3).length > 0) return scenario
  return {
    ...scenario,
    start,
    blocks: blocks.map((block) => (block === startup ? { ...block, steps: [] } : block)),
  }
}

const isReconfig = (action: EnsembleAction): boolean =>
  action.kind === 'world' && (action.action as { readonly do: string }).do === 'reconfigure'

/** `scenario.ensemble.late-follower.txt` is called `Late follower`. */
const titleOf = (file: string): string =>
  capitalize(file.replace(/^scenario\.[a-z]+\.|\.txt$/g, '').replaceAll('-', ' '))

/** Captions for the environment's actions in the election model, other than start and crash. `led`: the server was leading. */
const causes: Readonly<Record<string, (sid: number, led: boolean) => string>> = {
  look: (sid, led) =>
    led
      ? `Server ${sid} has no quorum of followers, and looks for a leader again.`
      : `Server ${sid} can't reach its leader, and looks for one again.`,
  lapse: (sid) => `Server ${sid} loses its leader, which still leads, and looks for one again.`,
  establish: (sid) => `A quorum has accepted the new epoch, and server ${sid} names it in its vote.`,
  synchronize: (sid) => `Server ${sid} is synchronized with its leader, and names that epoch in its vote.`,
}

/** Seconds between two steps. */
const pause = 1.2

/** Animates the steps of an election's scenario. */
function animationOfElection(steps: readonly ElectionStep[]): RecordedAnimation {
  let flights: readonly Flight[] = []
  let onTheirWay: FlightsByChannel = new Map()
  const pictureOf = (state: EnsembleState) => ({ ...drawEnsemble(state), clients: [] })
  const first = steps[0]!.before as EnsembleState
  const frames: Frame[] = [{ at: 0, text: '', rules: [], actor: null, picture: pictureOf(first) }]
  for (const [number, { told, ...step }] of steps.entries()) {
    const at = (number + 1) * pause
    const [before, after] = [step.before, step.after] as EnsembleState[]
    const action = step.action as EnsembleAction
    const messageFlights = followMessages(flights, onTheirWay, before!, action, after!, at)
    flights = messageFlights.flights
    const actionType = action.kind === 'world' ? (action.action as { readonly do: string }).do : ''
    const led = step.before.locals[told.process!]!.value === 'leading'
    const cause = causes[actionType]?.(told.process! + 1, led)
    onTheirWay = messageFlights.onTheirWay
    frames.push({
      at,
      ...narrate(before!, action, after!, told),
      ...(cause === undefined ? {} : { text: cause }),
      actor: `server ${told.process!}`,
      picture: pictureOf(after!),
    })
  }
  return new RecordedAnimation({ frames, flights })
}
