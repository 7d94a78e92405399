/** The simulation's workload and oracle for the client's leader election recipe: clients lead in turn, and all observe the leader. */
import { formatHex } from '../../core/tree/zxid.js'
import { Violation } from '../ensemble/oracle/violation.js'
import { Holders } from './holders.js'
import type { CommittedState, RecipeWorkload, User } from './recipe-workload.js'

const folder = '/leader'

export class LeaderWorkload implements RecipeWorkload {
  readonly progress = 'LOCK-44'
  private readonly holders: Holders
  /** The data of the leader that each client has seen last. */
  private readonly seen = new Map<string, string | null>()

  constructor(state: CommittedState) {
    this.holders = new Holders(state, folder)
  }

  async use(user: User): Promise<void> {
    const { client, random, name } = user
    const lead = await client.lead(folder, name, { signal: user.timeoutSignal(1000) })
    user.tell(`leads with token ${formatHex(lead.token)}`)
    user.holds(lead)
    this.holders.add(lead.token)
    // Only a long term needs renewals, and outlasts a session that is cut off.
    const isLong = !user.isLast && random.below(4) === 0
    await user.sleep(random.part() * (isLong ? 4000 : 600))
    this.holders.delete(lead.token)
    user.tell('leads no more')
    await lead.release()
  }

  async observe({ client, name }: User): Promise<void> {
    for await (const leader of client.leader(folder)) this.seen.set(name, leader?.data.toString() ?? null)
  }

  check(): void {
    this.holders.check()
  }

  /** LOCK-51: nobody leads, and everybody has seen that. */
  checkEnd(users: readonly string[]): void {
    this.holders.checkEmpty()
    for (const name of users) {
      const leader = this.seen.get(name)
      if (leader !== null)
        throw new Violation('LOCK-51', `${name} sees ${leader ?? 'nothing'} as the leader, but nobody leads`)
    }
  }
}
