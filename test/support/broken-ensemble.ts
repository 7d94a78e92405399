/** Simulates an ensemble until a server reports an error. For `importMutated`, which gives each test its own copy of all classes. */
import { silent } from '../../src/base/platform/logger.js'
import { LeaderLink } from '../../src/server/ensemble/leader-link.js'
import { Violation } from '../../src/simulate/ensemble/oracle/violation.js'
import { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'
import type { LearnerMessage } from '../../src/core/wire/peer/quorum-message.js'

export class BrokenEnsemble extends SimulatedEnsemble {
  /** Errors of the servers themselves: why they stopped, or left a role. */
  readonly errors: string[]
  /** What learners have sent to their leaders. */
  readonly sent: { readonly sid: bigint; readonly message: LearnerMessage }[] = []

  constructor(seed: number, clients: number) {
    const errors: string[] = []
    const logger = (sid: bigint) => ({
      ...silent,
      info(_: unknown, line: string) {
        if (/^role ended: .*Error/.test(line)) errors.push(`server ${sid} leaves its role: ${line}`)
      },
    })
    super({ seed, servers: 3, observers: 0, clients, duration: 0, faults: [] }, { logger })
    this.errors = errors
    const { sent } = this
    const { send } = LeaderLink.prototype
    LeaderLink.prototype.send = function (message) {
      sent.push({ sid: this['parts'].members.sid, message })
      send.call(this, message)
    }
  }

  /** The simulation's own checks would notice most mistakes first. Here they stop nothing. */
  override fail(error: unknown): void {
    if (error instanceof Violation && error.message.includes('stops without a fault'))
      this.errors.push(error.message)
  }

  /** Runs until a condition holds or a server has an error, for 30 simulated seconds at most. */
  async run(isEnough = (): boolean => false): Promise<void> {
    try {
      await this.queue.runUntil(this.queue.now + 30_000, () => this.errors.length > 0 || isEnough())
    } catch (error) {
      this.errors.push(`a process ends: ${String(error)}`)
    }
  }

  /** Delivers what is under way, but ends before a stopped server is restarted. */
  drain(): Promise<void> {
    return this.queue.runUntil(this.queue.now + 10, () => false)
  }

  sentBy(server: bigint): readonly LearnerMessage[] {
    return this.sent.filter(({ sid }) => sid === server).map(({ message }) => message)
  }
}
