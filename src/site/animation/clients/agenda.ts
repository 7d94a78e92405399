/** The event queue of the discrete-event simulation in `clients-animation.ts`: message arrivals and delayed steps. Times are seconds. */
import type { Flight, MessageKind, Place } from '../picture.js'

/** Seconds that a message travels. */
const travel = 0.9
/** The least time between two steps, so that each can be seen. */
export const gap = 0.25

export interface AgendaItem {
  readonly due: number
  take(): void
}

export class Agenda {
  readonly flights: Flight[] = []
  pending: readonly AgendaItem[] = []

  /** @param end the time of the last step */
  constructor(private readonly end: () => number) {}

  after(at: number, seconds: number, take: (at: number) => void): void {
    const due = at + seconds
    this.add({ due, take: () => take(Math.max(due, this.end() + gap)) })
  }

  /** Adds a message in transit (a `Flight`), and schedules `arrive`. Its arrival is never before the last recorded step. */
  send(
    ends: { readonly from: Place; readonly to: Place },
    at: number,
    message: { readonly label: string; readonly kind: MessageKind },
    arrive: (at: number) => void,
  ): void {
    const id = this.flights.length
    this.flights.push({ id, ...ends, ...message, sentAt: at })
    const due = at + travel
    this.add({
      due,
      take: () => {
        const arrival = Math.max(due, this.end())
        this.flights[id] = { ...this.flights[id]!, endsAt: arrival }
        arrive(arrival)
      },
    })
  }

  remove(item: AgendaItem): void {
    this.pending = this.pending.filter((each) => each !== item)
  }

  private add(item: AgendaItem): void {
    this.pending = [...this.pending, item]
  }
}
