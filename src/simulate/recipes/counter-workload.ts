/** The simulation's workload and oracle for the client's shared counter: concurrent increments, none of which may be lost or doubled. */
import { ZooKeeperError } from '../../client/zookeeper-error.js'
import { Violation } from '../ensemble/oracle/violation.js'
import { demandOneMark } from './one-mark.js'
import type { CommittedState, RecipeWorkload, User } from './recipe-workload.js'

const path = '/counter'

export class CounterWorkload implements RecipeWorkload {
  readonly progress = 'COUNTER-21'
  /** The values that successful additions have returned. Each adds 1, so no two are the same. */
  private readonly reached = new Set<bigint>()
  /** Additions that may have counted, or may still. */
  private unsure = 0

  constructor(private readonly committed: CommittedState) {}

  async use(user: User): Promise<void> {
    this.unsure++
    try {
      const value = await user.client.counter(path).add(1, { signal: user.timeoutSignal(50) })
      user.tell(`counts ${value}`)
      if (this.reached.has(value))
        throw new Violation('COUNTER-20', `two additions make the counter ${value}`)
      this.reached.add(value)
      this.unsure--
    } catch (error) {
      if (!(error instanceof ZooKeeperError) || user.isLast) throw error
      user.tell(`can't count: ${error.message}`)
      if (error.effect === 'none') this.unsure--
    }
    this.check()
  }

  /** COUNTER-20: the committed value includes every confirmed addition, and at most all those with an unknown outcome. */
  check(): void {
    const { data } = this.committed.tree.get(path) ?? {}
    const value = data === null || data === undefined ? 0 : Number(Buffer.from(data).readBigInt64BE())
    const sure = this.reached.size
    if (value < sure || value > sure + this.unsure)
      throw new Violation(
        'COUNTER-20',
        `the counter is ${value}, after ${sure} additions and ${this.unsure} that may have counted`,
      )
  }

  checkEnd(): void {
    demandOneMark(this.committed, path)
    this.check()
  }
}
