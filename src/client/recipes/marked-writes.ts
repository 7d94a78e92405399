/**
 * Exactly-once writes for counters, queues and topics (COUNTER-11 to COUNTER-13). Each write is a `multi` that also flips an alternating bit
 * in an ephemeral znode, the "mark". After a lost reply, reading the mark shows whether the write took effect.
 */
import type { Call, CreatedTogether, Data, Operation } from '../client-types.js'
import { orAborted } from '../or-aborted.js'
import { orNull } from '../result-of.js'
import { hasCode, ZooKeeperError } from '../zookeeper-error.js'
import { type ChildKind, kindOf } from './children.js'
import { childOf } from './contenders.js'
import { createFolder } from './create-folder.js'
import { markAcl } from './inherited-acl.js'
import type { Fence, LockedCall } from './lock.js'
import type { RecipeClient } from './recipe-client.js'
import { ExhaustedFolder, isExhausted, isUnordered } from './sequence.js'
import { tryDelete } from './try-delete.js'

/** A znode of the session that changes together with each write. */
interface Mark {
  readonly path: string
  readonly session: bigint
  exists: boolean
  /** The bit that the next write stores. */
  turn: bigint
}

export class MarkedWrites {
  private mark: Mark | undefined
  /** Writes share the mark, so one follows the other. */
  private last: Promise<unknown> = Promise.resolve()
  private tasks = 0
  /** How many znodes it has created. */
  added = 0

  /** @param folder where the mark is */
  constructor(
    private readonly client: RecipeClient,
    private readonly folder: string,
    private readonly newId: () => string,
  ) {}

  /** Runs a task that writes when the earlier ones have ended. The signal ends the wait, too. */
  async inTurn<Result>(
    task: (fence: Fence) => Promise<Result>,
    { lock, signal }: LockedCall,
  ): Promise<Result> {
    const enqueue = (fence: Fence): Promise<Result> => {
      const run = async (): Promise<Result> => {
        signal?.throwIfAborted()
        return task(fence)
      }
      this.tasks++
      const result = this.last.then(run).finally(() => this.tasks--)
      this.last = result.catch(() => {})
      return orAborted(result, signal)
    }
    return lock === undefined ? enqueue([]) : lock.fence(this.client, enqueue)
  }

  get isBusy(): boolean {
    return this.tasks > 0
  }

  /** Deletes the mark. If it is needed again, there will be another one. */
  async drop(): Promise<void> {
    const { client, mark } = this
    this.mark = undefined
    if (!mark?.exists) return
    const { session } = client
    try {
      while (session.id === mark.session && !(await tryDelete(client, mark.path, session)));
    } catch {
      // The mark ends with the session.
    }
  }

  /** Creates a sequential znode in the folder, once, and only under the lock if there is one. If it rejects, `effect` says whether the znode may be there. */
  async add(kind: 'item' | 'event', data: Data, { lock, signal }: LockedCall): Promise<void> {
    const call = { signal }
    const path = childOf(this.folder, `${kind}-`)
    return this.inTurn(
      async (fence) => {
        for (;;) {
          try {
            const acl = await this.client.aclBelow(this.folder, call)
            const create = { create: path, data, options: { sequential: true, acl } }
            if (await this.write([...fence, create], call, true)) return void this.added++
          } catch (error) {
            // A sequential name exists already only if the folder's sequence numbers are exhausted.
            if (error instanceof ExhaustedFolder || hasCode(error, 'NodeExists')) {
              await this.withdraw(kind)
              throw error instanceof ExhaustedFolder ? error : new ExhaustedFolder(this.folder)
            }
            if (!(error instanceof ZooKeeperError) || error.code !== 'NoNode') throw error
            if (fence.some(({ check }) => check === error.path)) throw error
            await createFolder(this.client, this.folder, signal)
          }
        }
      },
      { lock, signal },
    )
  }

  /** QUEUE-12, TOPIC-12: deletes the unordered znodes, and the mark, which would keep the folder alive. */
  private async withdraw(kind: ChildKind): Promise<void> {
    const { client, folder, mark } = this
    const { session } = client
    const isLeftover = (name: string): boolean =>
      childOf(folder, name) === mark?.path || (kindOf(name) === kind && isUnordered(name))
    this.mark = undefined
    try {
      for (;;) {
        const name = (await client.getChildren(folder, { signal: session.signal })).children.find(isLeftover)
        if (name === undefined) return
        await tryDelete(client, childOf(folder, name), session)
      }
    } catch {
      // The mark ends with the session. Readers ignore the other znodes, and the next writer deletes them.
    }
  }

  /**
   * @param isNumbered whether the last operation creates a sequential znode, which must be ordered (QUEUE-12, TOPIC-32)
   * @returns whether the write took effect; if not, it can be repeated. Throws the server's refusal, or an error with the effect `unknown`.
   */
  async write(operations: readonly Operation[], call: Call, isNumbered = false): Promise<boolean> {
    // After a pause the session may have ended. Then the write would be lost, and its mark with it.
    if (!this.client.hasRecentAnswer) await this.client.sync(this.folder, call)
    const mark = this.markOf(this.client.session.id)
    const acl = mark.exists ? [] : markAcl(await this.client.aclBelow(this.folder, call))
    if (this.client.session.id !== mark.session) return false
    const data = numberBytes(mark.turn)
    const change: Operation = mark.exists
      ? { setData: mark.path, data }
      : { create: mark.path, data, options: { ephemeral: true, acl } }
    let created: CreatedTogether | undefined
    try {
      const results = await this.client.multi([...operations, change], call)
      if (isNumbered) created = results.at(-2) as CreatedTogether
    } catch (error) {
      if (error instanceof ZooKeeperError && error.effect === 'none') {
        if (await this.client.hadNoEffect(error, call)) return false // never sent, and its session has ended
        if (error.path !== mark.path) throw error
        this.mark = undefined
        if (error.code !== 'NoNode') throw error
        if (!mark.exists) await createFolder(this.client, this.folder, call.signal)
        return false
      }
      if (!(await this.tookEffect(mark, error, call, isNumbered))) return false
    }
    if (created !== undefined && isUnordered(created.path)) throw new ExhaustedFolder(this.folder)
    mark.exists = true
    mark.turn = 1n - mark.turn
    return true
  }

  /** COUNTER-12, COUNTER-13, COUNTER-15: throws the error if nobody can tell any more. */
  private async tookEffect(mark: Mark, error: unknown, call: Call, isNumbered: boolean): Promise<boolean> {
    const { client } = this
    const { session } = client
    const isLost = error instanceof ZooKeeperError && error.code === 'ConnectionLoss'
    if (isLost && session.id === mark.session) {
      const signals = [session.signal, ...(call.signal === undefined ? [] : [call.signal])]
      const either = { signal: AbortSignal.any(signals) }
      try {
        await client.sync(mark.path, either) // CLIENT-36
        const znode = await orNull(client.getData(mark.path, either))
        if (isNumbered && (await this.hasNoNumbers(either))) throw new ExhaustedFolder(this.folder, 'unknown')
        return znode?.data.readBigInt64BE() === mark.turn
      } catch (failure) {
        if (failure instanceof ExhaustedFolder) throw failure
      }
    }
    if (await client.hadNoEffect(error, call)) return false
    // The write may have created it.
    mark.exists = true
    void this.drop()
    throw error
  }

  private async hasNoNumbers(call: Call): Promise<boolean> {
    try {
      const stat = await this.client.exists(this.folder, call)
      return stat !== null && isExhausted(stat)
    } catch (error) {
      // A client may be allowed to add to a folder, and not to read it.
      if (hasCode(error, 'NoAuth')) return false
      throw error
    }
  }

  private markOf(session: bigint): Mark {
    if (this.mark?.session !== session)
      this.mark = { path: childOf(this.folder, `_c_${this.newId()}`), session, exists: false, turn: 0n }
    return this.mark
  }
}

/** A number as a znode's data: 8 bytes, as Curator writes it. */
export function numberBytes(value: bigint): Buffer {
  const bytes = Buffer.alloc(8)
  bytes.writeBigInt64BE(value)
  return bytes
}
