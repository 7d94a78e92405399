/** The simulation's workload and oracle for the client's semaphore: there must never be more live holders than leases. */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { CommittedState, RecipeWorkload, User } from './recipe-workload.js'

const folder = '/semaphore'
const leases = 2

export class SemaphoreWorkload implements RecipeWorkload {
  readonly progress = 'SEMAPHORE-32'
  /** The sessions of the clients that have a lease. */
  private readonly holders = new Set<SessionId>()

  constructor(private readonly committed: CommittedState) {}

  async use(user: User): Promise<void> {
    const { client, random } = user
    const held = await client.semaphore(folder, leases, { signal: user.timeoutSignal(1000) })
    const session = client.session.id
    user.tell('has a lease')
    user.holds(held)
    this.holders.add(session)
    this.countHolders()
    await user.sleep(random.part() * 600)
    this.holders.delete(session)
    user.tell('gives its lease back')
    await held.release()
  }

  /** SEMAPHORE-31: no client's znode, whose name has `_c_`, is left at the end. */
  checkEnd(): void {
    const left = [...this.committed.tree.keys()].find(
      (path) => path.startsWith(`${folder}/`) && path.includes('_c_'),
    )
    if (left !== undefined)
      throw new Violation('SEMAPHORE-31', `${left} is left, and no client has or wants a lease`)
  }

  private countHolders(): void {
    const size = [...this.holders].filter((session) => this.committed.isAlive(session)).length
    if (size > leases)
      throw new Violation('SEMAPHORE-30', `${size} clients whose sessions live have one of ${leases} leases`)
  }
}
