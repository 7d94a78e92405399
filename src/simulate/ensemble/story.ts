/** The readable event log of a simulated run: a timestamped line for each fault and client action. It keeps the tail for failure reports. */
import type { EventQueue } from './event-queue.js'

/** The lines that are kept for a run that breaks a rule. */
const kept = 30

export class Story {
  readonly lines: string[] = []

  /** @param print called with each line */
  constructor(
    private readonly queue: EventQueue,
    private readonly print: (line: string) => void = () => {},
  ) {}

  add(who: string, what: string): void {
    const line = `${(this.queue.now / 1000).toFixed(3).padStart(8)} s  ${who}  ${what}`
    this.print(line)
    this.lines.push(line)
    if (this.lines.length > kept) this.lines.shift()
  }
}
