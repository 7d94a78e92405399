/** The generic animation for models without one of their own: shows each step's processes, messages and changed variables. */
import type { Counterexample, PathStep } from '../../../check/model/counterexample.js'
import { formatValue } from '../../../base/text/changed-part.js'
import { type Flight, type Frame, type Picture, type Place, plainServer } from '../picture.js'
import { RecordedAnimation } from './recorded-animation.js'
import { capitalize } from '../../../base/text/capitalize.js'

const travel = 1
const pause = 1.6

export function animationOfSteps({
  processes,
  steps,
}: Pick<Counterexample, 'processes' | 'steps'>): RecordedAnimation {
  const clients = processes.filter((name) => name.startsWith('client'))
  const others = processes.filter((name) => !clients.includes(name))
  const placeOf = (process: number): Place => {
    const name = processes[process]!
    return clients.includes(name) ? `client ${clients.indexOf(name)}` : `server ${others.indexOf(name)}`
  }
  const draw = (facts: readonly string[]): Picture => ({
    servers: others.map((name) => plainServer(name, 'following', true)),
    // In a row of their own, where the messages go.
    clients: clients.map((name) => ({
      name,
      server: null,
      says: '',
      mood: 'idle',
      watches: [],
      sessionLeft: null,
    })),
    cut: [],
    committed: [],
    facts,
  })
  const flights: Flight[] = []
  const frames: Frame[] = [{ at: 0, text: '', rules: [], actor: null, picture: draw([]) }]
  steps.forEach((step, at) => {
    const moment = (at + 1) * pause
    follow(step, moment, flights, placeOf)
    frames.push({
      at: moment,
      text: `${capitalize(step.text)}.`,
      rules: step.rules,
      actor: step.process === undefined ? null : placeOf(step.process),
      picture: draw(changesOf(step)),
    })
  })
  return new RecordedAnimation({ frames, flights })
}

/** A message arrives with the step that receives it. If no step does, it is shown for a moment. */
function follow(
  { messages }: PathStep,
  at: number,
  flights: Flight[],
  placeOf: (process: number) => Place,
): void {
  for (const { from, to, text, as } of messages) {
    const [sender, receiver] = [placeOf(from), placeOf(to)]
    if (as === 'sent') {
      const kind = sender.startsWith('client') ? 'client' : 'notice'
      flights.push({
        id: flights.length,
        from: sender,
        to: receiver,
        label: text,
        kind,
        sentAt: at,
        endsAt: at + travel,
      })
      continue
    }
    const sent = flights.findIndex(
      (each) => each.from === sender && each.to === receiver && each.label === text,
    )
    if (sent !== -1)
      flights[sent] = { ...flights[sent]!, endsAt: at, ...(as === 'lost' ? { isLost: true } : {}) }
  }
}

const changesOf = ({ changes }: PathStep): readonly string[] =>
  changes.map(
    ({ what, field, after }) => `${[what, field].filter(Boolean).join(', ')}: ${formatValue(after)}`,
  )
