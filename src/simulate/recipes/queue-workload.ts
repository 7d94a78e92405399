/** The simulation's workload and oracle for the client's work queue: each item must be in the queue exactly once until it is finished. */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import type { Item } from '../../client/recipes/queue.js'
import { ZooKeeperError } from '../../client/zookeeper-error.js'
import { Violation } from '../ensemble/oracle/violation.js'
import { demandOneMark } from './one-mark.js'
import type { CommittedState, RecipeWorkload, User } from './recipe-workload.js'

const folder = '/queue'

export class QueueWorkload implements RecipeWorkload {
  readonly progress = 'QUEUE-32'
  private count = 0
  /**
   * The items whose put was confirmed. `ending` has those whose finish was attempted, and `finished` those where it succeeded.
   */
  private readonly there = new Set<string>()
  private readonly ending = new Set<string>()
  private readonly finished = new Set<string>()
  /** Items with the sessions whose clients handle them. */
  private readonly handled = new Map<string, SessionId>()

  constructor(private readonly committed: CommittedState) {}

  async use(user: User): Promise<void> {
    const { client, random, isLast } = user
    if (!(await this.put(user))) return
    const item = await client.queue(folder).take({ signal: user.timeoutSignal(1000) })
    const name = this.begin(user, item)
    await user.sleep(random.part() * 300)
    if (isLast || random.below(4) > 0) await this.finish(user, item, name)
    if (this.handled.get(name) === client.session.id) this.handled.delete(name)
    await item.release({ signal: user.timeoutSignal(50) })
  }

  /** QUEUE-31: each item is there once, until it is finished. */
  checkEnd(): void {
    demandOneMark(this.committed, folder)
    const items = [...this.committed.tree]
      .filter(([path]) => path.startsWith(`${folder}/item-`))
      .map(([, { data }]) => Buffer.from(data ?? []).toString())
    const found = new Set(items)
    const [lost] = [...this.there].filter((name) => !this.ending.has(name) && !found.has(name))
    const [again] = items.filter((name, at) => this.finished.has(name) || items.indexOf(name) !== at)
    if (lost !== undefined) throw new Violation('QUEUE-31', `${lost} is lost`)
    if (again !== undefined) throw new Violation('QUEUE-31', `${again} is in the queue again`)
    const claim = [...this.committed.tree.keys()].find((path) => path.startsWith(`${folder}/claim-`))
    if (claim !== undefined)
      throw new Violation('QUEUE-23', `${claim} is left, and no client handles an item`)
  }

  /** @returns whether it certainly is in the queue */
  private async put(user: User): Promise<boolean> {
    const name = `item ${++this.count} of ${user.name}`
    try {
      await user.client.queue(folder).put(name, { signal: user.timeoutSignal(50) })
    } catch (error) {
      if (!(error instanceof ZooKeeperError) || user.isLast) throw error
      user.tell(`can't put ${name}: ${error.message}`)
      return false
    }
    user.tell(`has put ${name}`)
    this.there.add(name)
    return true
  }

  private begin(user: User, item: Item): string {
    const name = item.data.toString()
    const session = user.client.session.id
    user.tell(`handles ${name}`)
    user.holds(item)
    // If the client's session has ended without its knowledge, another client may rightly have the item.
    if (!this.committed.isAlive(session)) return name
    const other = this.handled.get(name)
    if (other !== undefined && this.committed.isAlive(other))
      throw new Violation('QUEUE-30', `two clients whose sessions live handle ${name}`)
    if (this.finished.has(name))
      throw new Violation('QUEUE-31', `${user.name} handles ${name}, which is finished`)
    this.handled.set(name, session)
    return name
  }

  private async finish(user: User, item: Item, name: string): Promise<void> {
    this.ending.add(name)
    try {
      await item.finish()
    } catch (error) {
      if (!(error instanceof ZooKeeperError) || user.isLast) throw error
      return user.tell(`can't finish ${name}: ${error.message}`)
    }
    user.tell(`has finished ${name}`)
    this.finished.add(name)
  }
}
