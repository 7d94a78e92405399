/** The simulation's workload for the client's read-write lock: readers share it, and writers make fenced writes while they hold it alone. */
import { formatHex } from '../../core/tree/zxid.js'
import { FencedValue } from './fenced-value.js'
import { Holders } from './holders.js'
import type { CommittedState, RecipeWorkload, User } from './recipe-workload.js'

const folder = '/shared'

export class SharedLockWorkload implements RecipeWorkload {
  readonly progress = 'LOCK-44'
  private readonly holders: Holders
  private readonly value: FencedValue

  constructor(state: CommittedState) {
    this.holders = new Holders(state, folder)
    this.value = new FencedValue(state, '/written-alone')
  }

  async use(user: User): Promise<void> {
    const { client, random } = user
    const isWriter = random.below(3) === 0
    const call = { signal: user.timeoutSignal(600) }
    const waits = user.isLast || random.below(3) > 0
    const lock = await (waits
      ? client[isWriter ? 'writeLock' : 'readLock'](folder, call)
      : user.inTime(client[isWriter ? 'tryWriteLock' : 'tryReadLock'](folder, call)))
    if (lock === null) return
    user.tell(`${isWriter ? 'may write' : 'may read'} with token ${formatHex(lock.token)}`)
    user.holds(lock)
    this.holders.add(lock.token)
    if (isWriter) await this.value.write(user, lock)
    await user.sleep(random.part() * 300)
    this.holders.delete(lock.token)
    user.tell(`has ${isWriter ? 'written' : 'read'}`)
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
