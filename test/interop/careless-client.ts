/**
 * A process that uses the client as careless applications do: `SERVERS SEED`. It makes an object for each call, and gives calls up at any moment. Asked by a
 * message, it rests and counts what has stayed behind. After SIGTERM it ends by itself, unless something keeps it alive.
 */
import { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { queryObjects } from 'node:v8'
import { type Client, connect, ZooKeeperError } from '../../src/client/io/connect.js'
import { Random } from '../../src/base/random/random.js'
import { carelessUses as uses } from './careless-uses.js'
import { sessionTimeout } from './recipes-on-trial.js'

/** Objects that a process has. */
export type Counts = Readonly<Record<'promises' | 'timers' | 'signals' | 'sockets', number>>

/** What it sends to the test. */
export type CarelessReport =
  /** From now on SIGTERM ends it as it should. */
  | { readonly type: 'ready' }
  | { readonly type: 'rests'; readonly counts: Counts; readonly uses: number }
  | { readonly type: 'failed'; readonly message: string }

interface Rest {
  readonly ended: Promise<void>
  end(): void
}

/** Errors of lost connections and sessions, of others' znodes, and of a client that is closed. */
const usual = ['ConnectionLoss', 'SessionExpired', 'NoNode', 'NodeExists', 'NotEmpty', 'BadVersion']
/** How many uses a process makes at the same time. */
const lines = 6
/** The longest time after which a use is given up, and in which it must end then, in milliseconds. */
const [replyTimeout, maxEnd] = [1500, 10_000]

class GivenUp extends Error {}

const timerClass = (() => {
  const timer = setTimeout(() => {}, 0)
  clearTimeout(timer)
  return timer.constructor as new () => unknown
})()

const count = (): Counts => ({
  promises: queryObjects(Promise, { format: 'count' }),
  timers: queryObjects(timerClass, { format: 'count' }),
  signals: queryObjects(AbortSignal, { format: 'count' }),
  sockets: queryObjects(Socket, { format: 'count' }),
})

async function useCarelessly(servers: string, seed: number): Promise<void> {
  const say = (report: CarelessReport): void => void (process.connected && process.send!(report))
  const stop = new AbortController()
  /** `rest` is there while the test lets the process rest. */
  const state: { rest: Rest | undefined } = { rest: undefined }
  let [made, told] = [0, 0]
  process.once('SIGTERM', () => stop.abort(new GivenUp()))
  say({ type: 'ready' })

  /** One use, given up after a random time. */
  const use = async (client: Client, random: Random): Promise<void> => {
    const [name, run] = Object.entries(uses)[random.below(Object.keys(uses).length)]!
    const giveUp = new AbortController()
    const end = (): void => giveUp.abort(new GivenUp())
    const timer = setTimeout(end, random.part() ** 3 * replyTimeout)
    stop.signal.addEventListener('abort', end)
    let late: NodeJS.Timeout | undefined
    giveUp.signal.addEventListener('abort', () => {
      late = setTimeout(
        () => say({ type: 'failed', message: `${name} still waits ${maxEnd} ms after its signal` }),
        maxEnd,
      ).unref()
    })
    try {
      if (stop.signal.aborted) return
      await run(client, { signal: giveUp.signal }, random)
    } catch (error) {
      const isUsual = error instanceof ZooKeeperError ? usual.includes(error.code) : error instanceof GivenUp
      if (!isUsual) say({ type: 'failed', message: `${name}: ${(error as Error).stack}` })
    } finally {
      clearTimeout(timer)
      clearTimeout(late)
      stop.signal.removeEventListener('abort', end)
      made++
    }
  }
  const line = async (client: Client, random: Random): Promise<void> => {
    while (!stop.signal.aborted && state.rest === undefined) {
      await use(client, random)
      await sleep(random.part() * 100)
    }
  }
  const useAll = (client: Client): Promise<unknown> =>
    Promise.all(Array.from({ length: lines }, (_, at) => line(client, new Random(seed, at + made))))

  const goOn = (): void => {
    state.rest?.end()
    state.rest = undefined
  }
  process.on('message', (message) => {
    if (message === 'go on') return goOn()
    let end!: () => void
    const ended = new Promise<void>((resolve) => (end = resolve))
    state.rest = { ended, end }
  })
  process.once('disconnect', () => stop.abort(new GivenUp()))
  stop.signal.addEventListener('abort', () => goOn())
  const client = await connect(servers, { sessionTimeout, signal: stop.signal }).catch((error: unknown) => {
    if (!stop.signal.aborted) throw error
  })
  while (client !== undefined && !stop.signal.aborted) {
    await useAll(client)
    const { rest } = state
    if (rest === undefined) continue
    // What goes on after a call was given up needs a moment.
    await sleep(2000, undefined, { signal: stop.signal }).catch(() => {})
    say({ type: 'rests', counts: count(), uses: made - told })
    told = made
    await rest.ended
  }
  await client?.close()
  if (process.connected) process.disconnect?.()
  setTimeout(() => {
    console.error('kept alive by', process.getActiveResourcesInfo())
    process.exit(1)
  }, maxEnd).unref()
}

if (process.send !== undefined && process.argv[3] !== undefined)
  await useCarelessly(process.argv[2]!, Number(process.argv[3]))
