/** Runs abusive clients in a process of their own, so that their work doesn't delay the client that is measured. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { end } from '../contenders.js'
import type { Tally } from './abusive-connection.js'

export interface AbusiveOrder {
  /** Each of these kinds visits each port. */
  readonly kinds: readonly string[]
  readonly ports: readonly number[]
  /** Scales the loads; 1 is their full size. */
  readonly size: number
  /** Whether large writes come in bursts, with pauses between them. */
  readonly rests: boolean
}

/** The tallies by the name of their kind. */
export type Tallies = Readonly<Record<string, Tally>>

export class AbusiveProcess {
  private readonly child: ChildProcess
  private readonly ended: Promise<unknown>

  constructor(order: AbusiveOrder) {
    this.child = fork(new URL('./abusive-main.js', import.meta.url), [JSON.stringify(order)], {
      execArgv: [],
    })
    this.ended = once(this.child, 'exit')
  }

  /** What the clients have got done so far. Rejects if their process has ended, since a run without load shows nothing. */
  async tallies(): Promise<Tallies> {
    this.child.send('report', () => {})
    const answer = await Promise.race([once(this.child, 'message'), this.ended.then(() => undefined)])
    if (answer === undefined) throw new Error('the process of the abusive clients has ended early')
    return answer[0] as Tallies
  }

  stop(): Promise<void> {
    return end(this.child)
  }
}
