/** Animates a scenario of clients: each step is a request to one server, or its response. */
import type { PathStep } from '../../../check/model/counterexample.js'
import { type Flight, type Frame, type Picture, type Place, plainServer } from '../picture.js'
import { RecordedAnimation } from './recorded-animation.js'
import { capitalize } from '../../../base/text/capitalize.js'

const travel = 1
const pause = 1.6

/** @param processes the clients, and last the server */
export function animationOfClientScenario(processes: readonly string[], steps: readonly PathStep[]) {
  const clients = processes.slice(0, -1)
  const placeOf = (process: number): Place => (process in clients ? `client ${process}` : 'server 0')
  const picture: Picture = {
    servers: [plainServer('1', 'leading', true)],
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
    hidesData: true,
  }
  const flights: Flight[] = []
  const frames: Frame[] = [{ at: 0, text: '', rules: [], actor: null, picture }]
  for (const { text, rules, process, messages } of steps) {
    const at = frames.length * pause
    for (const { from, to, text: label } of messages) {
      const kind = from in clients ? 'client' : 'notice'
      const ends = { from: placeOf(from), to: placeOf(to) }
      flights.push({ id: flights.length, ...ends, label, kind, sentAt: at, endsAt: at + travel })
    }
    frames.push({ at, text: `${capitalize(text)}.`, rules, actor: placeOf(process!), picture })
  }
  return new RecordedAnimation({ frames, flights })
}
