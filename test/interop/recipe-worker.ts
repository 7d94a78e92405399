/** A process that takes turns at all recipes: `SERVERS NAME`. It ends its turns on the first message, and its session on the second. */
import { setTimeout as sleep } from 'node:timers/promises'
import { connect, ZooKeeperError } from '../../src/client/io/connect.js'
import { type Fact, microseconds, sessionTimeout, trials, type Worker } from './recipes-on-trial.js'
import { isNight } from '../support/runs.js'

/** What it sends to the test. */
export type WorkerReport = { readonly recipe: string } & (
  | { readonly type: 'fact'; readonly fact: Fact }
  | { readonly type: 'turn' }
  /** A connection is lost, or a turn failed as it may then. */
  | { readonly type: 'lost'; readonly code: string }
  | { readonly type: 'failed'; readonly message: string }
  | { readonly type: 'finished' }
)

/** NoNode: a lock's `multi` when another has the lock. */
const usual = ['ConnectionLoss', 'SessionExpired', 'NoNode']
/** Milliseconds between two turns. Without them the processes take all processors. */
const pause = 160

async function work(servers: string, name: string): Promise<void> {
  const say = (report: WorkerReport): void => void process.send!(report)
  const stop = new AbortController()
  const ending = stop.signal
  let close!: () => void
  const closing = new Promise<void>((resolve) => (close = resolve))
  process.on('message', () => (ending.aborted ? close() : stop.abort()))
  process.on('disconnect', () => process.exit())
  const client = await connect(servers, { sessionTimeout })
  const reportLosses = async (): Promise<void> => {
    for await (const state of client.states())
      if (state === 'connecting') say({ recipe: 'any', type: 'lost', code: 'the connection' })
  }
  void reportLosses()

  const takeTurns = async (recipe: string): Promise<void> => {
    const note = (fact: Fact): void => say({ recipe, type: 'fact', fact })
    const keep: Worker['keep'] = async (lock, during) => {
      const from = microseconds()
      let to = lock.isHeld ? from : undefined
      const poll = (): void => {
        const now = microseconds()
        if (lock.isHeld) to = now
      }
      const timer = setInterval(poll, 1)
      try {
        await during?.()
      } finally {
        clearInterval(timer)
        poll()
        if (to !== undefined) note({ type: 'held', from, to })
        await lock.release()
      }
    }
    while (!ending.aborted)
      try {
        await trials[recipe]!.turn({ client, name, ending, note, keep })
        say({ recipe, type: 'turn' })
        if (!isNight) await sleep(pause)
      } catch (error) {
        const code = error instanceof ZooKeeperError ? error.code : String(error)
        if (error === ending.reason) break
        if (usual.includes(code)) say({ recipe, type: 'lost', code })
        else say({ recipe, type: 'failed', message: String((error as Error).stack) })
      }
    say({ recipe, type: 'finished' })
  }
  await Promise.all(Object.keys(trials).map(takeTurns))
  await closing
  await client.close()
  process.exit()
}

if (process.send !== undefined && process.argv[3] !== undefined) await work(process.argv[2]!, process.argv[3])
