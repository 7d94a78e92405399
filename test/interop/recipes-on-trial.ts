/**
 * Recipes that processes use while servers, connections and processes fail: what a process does in a turn, and what must hold afterwards. A new recipe
 * needs one entry here.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client, Lock } from '../../src/client/io/connect.js'

type HeldLock = Pick<Lock, 'isHeld' | 'release'>

export const names = ['a', 'b', 'c']
export const sessionTimeout = 4000
/** A clock that all processes of this machine share. */
export const microseconds = (): bigint => process.hrtime.bigint() / 1000n

/** A process at work. */
export interface Worker {
  readonly client: Client
  readonly name: string
  /** Aborts when the turns end: who waits for other processes stops then. */
  readonly ending: AbortSignal
  /** Sends the oracle a fact. */
  note(fact: Fact): void
  /** Keeps something for a moment and notes for how long the process could rely on it. */
  keep(lock: HeldLock, during?: () => Promise<void>): Promise<void>
}

export type Fact =
  /** Another holder has come. */
  | { readonly type: 'token'; readonly token: bigint }
  /** Microseconds of the machine's clock between which the process relied on what it held. */
  | { readonly type: 'held'; readonly from: bigint; readonly to: bigint }
  /** Additions to a counter. */
  | { readonly type: 'added'; readonly isSure: boolean }
  /** An item was put into a queue, taken, or handled to its end. */
  | { readonly type: 'put' | 'taken' | 'finished'; readonly item: string }
  /** A process came to a barrier, got in, and got out or may have lost its session. */
  | {
      readonly type: 'passed'
      readonly by: string
      readonly came: bigint
      readonly in: bigint | undefined
      readonly out: bigint
    }

interface Trial {
  turn(worker: Worker): Promise<void>
  /** Once all processes have ended their turns, but not their sessions. @returns what is wrong */
  validate(client: Client, facts: readonly Fact[], names: readonly string[]): Promise<readonly string[]>
  /** A folder for entries, which exists from the start. */
  readonly log?: string
  /** Must be empty in the end. */
  readonly folders?: readonly string[]
}

/** Each write is an entry with its holder's token. Like a careless program, it goes on when one has failed. */
async function write(lock: Lock, log: string): Promise<void> {
  let failure: unknown
  for (let times = 0; times < 3; times++) {
    const data = String(lock.token)
    await lock.multi([{ create: `${log}/`, data, options: { sequential: true } }]).catch((error: unknown) => {
      failure ??= error
    })
    await sleep(5)
  }
  if (failure !== undefined) throw failure as Error
}

/** LOCK-20, LOCK-40: tokens are unique, and no write comes after one of a later holder. */
async function validateWrites(
  client: Client,
  log: string,
  facts: readonly Fact[],
): Promise<readonly string[]> {
  const tokens = facts.flatMap((fact) => (fact.type === 'token' ? [fact.token] : []))
  const { children } = await client.getChildren(log)
  const entries = await Promise.all(children.map((name) => client.getData(`${log}/${name}`)))
  const written = entries.map(({ data }) => BigInt(data.toString()))
  return [
    ...(new Set(tokens).size < tokens.length ? ['two holders had the same token'] : []),
    ...(written.length === 0 ? ['nobody has written'] : []),
    ...written.flatMap((token, at) =>
      at > 0 && token < written[at - 1]! ? [`${token} wrote after ${written[at - 1]}`] : [],
    ),
  ]
}

/** @returns a complaint if more processes than `max` relied on it at the same time */
function validateHolders(facts: readonly Fact[], max: number): readonly string[] {
  const changes = facts.flatMap((fact) =>
    fact.type === 'held'
      ? ([
          [fact.from, 1],
          [fact.to, -1],
        ] as const)
      : [],
  )
  let count = 0
  // Who comes at the moment in which another goes does not meet him.
  for (const [at, change] of changes.toSorted(([a, one], [b, other]) => Number(a - b) || one - other)) {
    count += change
    if (count > max) return [`${count} held it at ${at}, and ${max} may`]
  }
  return []
}

const lockTrial = (
  folder: string,
  acquire: (worker: Worker) => Promise<Lock>,
  also?: (worker: Worker, lock: Lock) => Promise<void>,
): Trial => ({
  async turn(worker) {
    const lock = await acquire(worker)
    worker.note({ type: 'token', token: lock.token })
    await worker.keep(lock, async () => {
      await write(lock, `${folder}-log`)
      await also?.(worker, lock)
    })
  },
  validate: async (client, facts) => [
    ...(await validateWrites(client, `${folder}-log`, facts)),
    ...validateHolders(facts, 1),
  ],
  log: `${folder}-log`,
  folders: [folder],
})

export const trials: Readonly<Record<string, Trial>> = {
  lock: lockTrial('/lock', ({ client }) => client.lock('/lock')),

  leader: lockTrial(
    '/leader',
    ({ client, name }) => client.lead('/leader', name),
    async ({ client, name }, { signal }) => {
      // LOCK-51: whoever leads is shown in the end.
      for await (const leader of client.leader('/leader', { signal }))
        if (leader?.data.toString() === name) break
    },
  ),

  members: {
    async turn({ client, name }) {
      if (!staying.has(client)) staying.set(client, await client.join('/members', name, 'stays'))
      const guest = await client.join('/members', `${name}-guest`)
      await sleep(20)
      await guest.leave()
    },
    async validate(client, _, names) {
      let found = ''
      try {
        // What is shown at first may be old.
        for await (const members of client.members('/members', { signal: AbortSignal.timeout(10_000) })) {
          found = [...members.keys()].sort().join()
          if (found === names.join()) break
        }
        return []
      } catch (error) {
        return [`the members are ${found}, and should be ${names.join()}: ${String(error)}`]
      }
    },
  },

  'shared lock': {
    async turn({ client, keep, note }) {
      const writer = await client.writeLock('/shared')
      note({ type: 'token', token: writer.token })
      await keep(writer, () => write(writer, '/shared-log'))
      const reader = await client.readLock('/shared')
      try {
        const count = async (): Promise<number> => (await client.getChildren('/shared-log')).children.length
        const before = await count()
        await sleep(10)
        const after = await count()
        if (reader.isHeld && before !== after) throw new Error('a writer wrote beside a reader')
      } finally {
        await reader.release()
      }
    },
    validate: async (client, facts) => [
      ...(await validateWrites(client, '/shared-log', facts)),
      ...validateHolders(facts, 1),
    ],
    log: '/shared-log',
    folders: ['/shared'],
  },

  semaphore: {
    turn: async ({ client, keep }) => keep(await client.semaphore('/places', 2), () => sleep(20)),
    validate: async (_, facts) => validateHolders(facts, 2),
    folders: ['/places/leases', '/places/locks'],
  },

  barrier: {
    async turn({ client, name, ending, note }) {
      const came = microseconds()
      let entered: bigint | undefined
      let out = came
      try {
        const place = await client.barrier('/barrier', names.length, { signal: ending })
        entered = microseconds()
        await sleep(10)
        await place.release()
        out = microseconds()
      } catch (error) {
        out = microseconds() + BigInt(sessionTimeout) * 1000n
        throw error
      } finally {
        note({ type: 'passed', by: name, came, in: entered, out })
      }
    },
    // BARRIER-30, BARRIER-31: whoever gets in meets all others.
    async validate(_, facts) {
      const visits = facts.flatMap((fact) => (fact.type === 'passed' ? [fact] : []))
      return visits.flatMap(({ by, in: at }) => {
        if (at === undefined) return []
        const there = visits.filter(({ came, out }) => came <= at && out >= at)
        const missing = names.filter((name) => !there.some((visit) => visit.by === name))
        return missing.length === 0 ? [] : [`${by} got in at ${at} without ${missing.join()}`]
      })
    },
    folders: ['/barrier'],
  },

  queue: {
    async turn({ client, name, ending, note }) {
      const queue = client.queue('/queue')
      const own = `${name}-${items++}`
      await queue.put(own)
      note({ type: 'put', item: own })
      const item = await queue.take({ signal: ending })
      const text = item.data.toString()
      note({ type: 'taken', item: text })
      try {
        await item.finish()
        note({ type: 'finished', item: text })
      } finally {
        await item.release()
      }
    },
    async validate(client, facts) {
      const those = (type: 'put' | 'taken' | 'finished') =>
        facts.flatMap((fact) => (fact.type === type ? [fact.item] : []))
      const finished = those('finished')
      const twice = finished.filter((item, at) => finished.indexOf(item) < at)
      const left: string[] = []
      const queue = client.queue('/queue')
      try {
        for (;;) {
          const item = await queue.take({ signal: AbortSignal.timeout(1000) })
          left.push(item.data.toString())
          await item.finish()
        }
      } catch (error) {
        if ((error as Error).name !== 'TimeoutError') throw error
      }
      const again = left.filter((item) => finished.includes(item))
      const seen = new Set([...those('taken'), ...left])
      return [
        ...[...twice, ...again].map((item) => `${item} was handled again`),
        ...those('put').flatMap((item) => (seen.has(item) ? [] : [`${item} got lost`])),
      ]
    },
  },

  counter: {
    async turn({ client, note }) {
      try {
        await client.counter('/count').add(1)
        note({ type: 'added', isSure: true })
      } catch (error) {
        note({ type: 'added', isSure: false })
        throw error
      }
      await sleep(20)
    },
    async validate(client, facts) {
      const value = Number(await client.counter('/count').get())
      const sure = facts.filter((fact) => fact.type === 'added' && fact.isSure).length
      const max = facts.filter(({ type }) => type === 'added').length
      return value >= sure && value <= max ? [] : [`the counter is ${value}, and should be ${sure} to ${max}`]
    },
  },
}

let items = 0
const staying = new WeakMap<Client, unknown>()
