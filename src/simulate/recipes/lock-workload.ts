/** The simulation's workload for the client's lock recipe: clients contend for one lock, and make fenced writes while they hold it. */
import type { Call } from '../../client/client-types.js'
import type { Client } from '../../client/recipes/client.js'
import type { Lock } from '../../client/recipes/lock.js'
import { formatHex } from '../../core/tree/zxid.js'
import { FencedValue } from './fenced-value.js'
import { Holders } from './holders.js'
import type { CommittedState, RecipeWorkload, User } from './recipe-workload.js'

const folder = '/lock'

type LockAcquirer = (client: Client, path: string, call: Call) => Promise<Lock>

export class LockWorkload implements RecipeWorkload {
  readonly progress = 'LOCK-44'
  private readonly holders: Holders
  private readonly value: FencedValue

  constructor(
    state: CommittedState,
    private readonly acquire: LockAcquirer = (client, path, call) => client.lock(path, call),
  ) {
    this.holders = new Holders(state, folder)
    this.value = new FencedValue(state, '/written')
  }

  async use(user: User): Promise<void> {
    const { client, random } = user
    const lock = await this.acquire(client, folder, { signal: user.timeoutSignal(600) })
    user.tell(`has the lock with token ${formatHex(lock.token)}`)
    user.holds(lock)
    this.holders.add(lock.token)
    for (let left = random.below(4); left > 0; left--) {
      await user.sleep(random.part() * 300)
      await this.value.write(user, lock)
    }
    this.holders.delete(lock.token)
    user.tell('releases the lock')
    await lock.release()
  }

  check(): void {
    this.holders.check()
    this.value.check()
  }

  checkEnd(): void {
    this.holders.checkEmpty()
  }
}
