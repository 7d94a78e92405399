/** The simulation's workload and oracle for the client's publish-subscribe recipe: each subscriber must read each event once, in order. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { ZooKeeperError } from '../../client/zookeeper-error.js'
import { Violation } from '../ensemble/oracle/violation.js'
import { demandOneMark } from './one-mark.js'
import type { CommittedState, RecipeWorkload, User } from './recipe-workload.js'

const folder = '/topic'

export class TopicWorkload implements RecipeWorkload {
  readonly progress = 'TOPIC-31'
  private count = 0
  /** All events in their order, and the zxid of the last one. */
  private readonly events: string[] = []
  private newest: Zxid = 0n
  /** For each client, the index in `events` of the last one that it has read. */
  private readonly read = new Map<string, number>()

  constructor(private readonly committed: CommittedState) {}

  async use(user: User): Promise<void> {
    const event = `event ${++this.count} of ${user.name}`
    try {
      await user.client.topic(folder).publish(event, { signal: user.timeoutSignal(50) })
      user.tell(`has published ${event}`)
    } catch (error) {
      if (!(error instanceof ZooKeeperError) || user.isLast) throw error
      user.tell(`can't publish ${event}: ${error.message}`)
    }
  }

  /**
   * TOPIC-22, TOPIC-24: no event is repeated or skipped. Only at the start, or after null (a lost session), may some be missed.
   */
  async observe(user: User): Promise<void> {
    const { name } = user
    let mayMiss = true
    for await (const data of await user.client.topic(folder).subscribe()) {
      if (data === null) {
        mayMiss = true
        continue
      }
      const last = this.read.get(name) ?? -1
      const place = this.events.indexOf(data.toString())
      if (place <= last || (place > last + 1 && !mayMiss))
        throw new Violation(
          'TOPIC-22',
          `${name} reads ${data.toString()} after ${this.events[last]}; the next one is ${this.events[last + 1]}`,
        )
      mayMiss = false
      this.read.set(name, place)
    }
  }

  check(): void {
    for (const [path, { czxid, data }] of this.committed.tree)
      if (czxid > this.newest && path.startsWith(`${folder}/event-`)) {
        this.newest = czxid
        const event = Buffer.from(data ?? []).toString()
        if (this.events.includes(event)) throw new Violation('TOPIC-10', `${event} is published twice`)
        this.events.push(event)
      }
  }

  checkEnd(names: readonly string[]): void {
    demandOneMark(this.committed, folder)
    for (const name of names)
      if (this.read.get(name) !== this.events.length - 1)
        throw new Violation(
          'TOPIC-31',
          `${name} has read ${this.events[this.read.get(name) ?? -1]}; the last one is ${this.events.at(-1)}`,
        )
  }
}
