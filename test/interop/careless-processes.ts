/** Many processes that use the client carelessly on three servers which fail, and the verdict of what stays behind. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { Random } from '../../src/base/random/random.js'
import { connect } from '../../src/client/io/connect.js'
import { ask } from '../../src/base/io/four-letter-words.js'
import { Relay } from '../support/relay.js'
import type { CarelessReport, Counts } from './careless-client.js'
import { type Kind, MixedEnsemble } from './mixed-ensemble.js'
import { sessionTimeout } from './recipes-on-trial.js'

const script = fileURLToPath(new URL('./careless-client.js', import.meta.url))
/** How many processes there are at a time. */
const size = 3
/** Milliseconds in which a process ends that is told to: those of a server that doesn't answer, on a busy machine. */
const maxEnd = 25_000
/** Milliseconds in which everything works again, and what was given up has been removed. */
const replyTimeout = 120_000
/** How many more objects a process may have than at its first rest. Each of its thousands of uses makes dozens. */
const tolerance = 100

interface Process {
  readonly name: string
  readonly child: ChildProcess
  readonly reports: CarelessReport[]
  first?: Counts
}

type Fault = (all: CarelessProcesses) => Promise<void>

const faults: Readonly<Record<string, Fault>> = {
  async 'a server is killed'({ ensemble, random }) {
    const sid = 1 + random.below(3)
    await ensemble.kill(sid)
    await sleep(random.part() * 4000)
    ensemble.start(sid)
  },
  async 'processes are told to end while all servers are away'(all) {
    const { ensemble, random } = all
    await ensemble.kill(...ensemble.sids)
    await sleep(random.part() * 2 * sessionTimeout)
    await all.end(size)
    ensemble.startAll()
    all.fill()
  },
  async 'clients are paused'(all) {
    const paused = all.processes.filter(() => all.random.below(2) === 0)
    for (const { child } of paused) child.kill('SIGSTOP')
    await sleep(all.random.part() * 2 * sessionTimeout)
    for (const { child } of paused) child.kill('SIGCONT')
  },
  async 'answers are lost'({ proxies, random }) {
    await Promise.all(proxies.map((proxy) => proxy.lose('answers', random.part() * 1000)))
  },
  async 'processes are told to end while they work'(all) {
    await all.end(1 + all.random.below(size))
    all.fill()
  },
}

export class CarelessProcesses {
  processes: readonly Process[] = []
  readonly proxies: Relay[] = []
  readonly random: Random
  private begun = 0
  /** What is wrong. */
  readonly complaints: string[] = []
  readonly story: string[] = []
  uses = 0

  private constructor(
    readonly ensemble: MixedEnsemble,
    private readonly seed: number,
  ) {
    this.random = new Random(seed)
  }

  /** Three servers of a kind, and processes that connect to them through proxies. */
  static async start(kind: Kind, seed: number): Promise<CarelessProcesses> {
    const all = new CarelessProcesses(await MixedEnsemble.of([kind, kind, kind], ['forceSync=no']), seed)
    try {
      all.ensemble.startAll()
      await all.ensemble.untilServing(...all.ensemble.sids)
      for (const sid of all.ensemble.sids) all.proxies.push(await Relay.to(all.ensemble.clientPort(sid)))
      all.fill()
      return all
    } catch (error) {
      await all.stop()
      throw error
    }
  }

  /** Lets one thing after the other fail, and the processes rest in between. */
  async failUntil(time: number): Promise<void> {
    await this.rest()
    while (Date.now() < time && this.complaints.length === 0) {
      for (let left = 1 + this.random.below(3); left > 0; left--) {
        const [name, happen] = Object.entries(faults)[this.random.below(Object.keys(faults).length)]!
        this.story.push(name)
        await happen(this)
        await sleep(this.random.part() * 3000)
      }
      await this.rest()
    }
  }

  /** Starts processes in place of those that have ended. */
  fill(): void {
    const servers = this.proxies.map(({ address }) => address).join()
    while (this.processes.length < size) {
      const name = `process ${++this.begun}`
      const child = fork(script, [servers, String(this.seed * 1000 + this.begun)], {
        execArgv: ['--disable-warning=ExperimentalWarning'], // of `queryObjects`
      })
      const reports: CarelessReport[] = []
      child.on('message', (report: CarelessReport) => {
        reports.push(report)
        if (report.type === 'failed') this.complaints.push(`${name}: ${report.message}`)
      })
      this.processes = [...this.processes, { name, child, reports }]
    }
  }

  /** Tells some processes to end, and waits until they do so by themselves. */
  async end(count: number): Promise<void> {
    const ending = this.processes.slice(0, count)
    this.processes = this.processes.slice(count)
    await Promise.all(
      ending.map(async ({ name, child, reports }) => {
        while (reports.length === 0 && child.exitCode === null) await sleep(20)
        const from = Date.now()
        const late = setTimeout(() => child.kill('SIGKILL'), maxEnd)
        const ended = child.exitCode === null ? once(child, 'exit') : Promise.resolve([child.exitCode])
        child.kill('SIGTERM')
        const [code, signal] = (await ended) as [number | null, string | null]
        clearTimeout(late)
        if (code !== 0)
          this.complaints.push(
            `${name}, told to end, did so with ${signal ?? code} after ${Date.now() - from} ms`,
          )
      }),
    )
  }

  /** With all servers at work, no process has more objects than at its first rest. */
  private async rest(): Promise<void> {
    await this.ensemble.untilServing(...this.ensemble.sids)
    await Promise.all(
      this.processes.map(async (each) => {
        const { name, child, reports } = each
        for (const end = Date.now() + replyTimeout; ;) {
          const from = reports.length
          child.send('rest')
          while (!reports.slice(from).some(({ type }) => type === 'rests')) {
            if (Date.now() > end) return void this.complaints.push(`${name} doesn't come to rest`)
            await sleep(50)
          }
          const report = reports.at(-1)!
          child.send('go on')
          if (report.type !== 'rests') return
          this.uses += report.uses
          each.first ??= report.counts
          const more = Object.entries(report.counts).filter(
            ([what, count]) => count > each.first![what as keyof Counts] + tolerance,
          )
          if (more.length === 0) return
          await sleep(1000)
          if (Date.now() > end) {
            const [before, now] = [each.first, report.counts].map((counts) => JSON.stringify(counts))
            return void this.complaints.push(`${name} had ${before}, and after ${report.uses} uses ${now}`)
          }
        }
      }),
    )
  }

  /** Ends all processes. Nothing of them stays at the servers, except for items, events and what they wrote. */
  async validateServers(): Promise<void> {
    await this.end(size)
    const { ensemble } = this
    const left = async (): Promise<readonly string[]> => {
      const figures = await Promise.all(ensemble.sids.map((sid) => ask(ensemble.clientPort(sid), 'mntr')))
      return figures.flatMap((text, at) =>
        [...text.matchAll(/^zk_(ephemerals_count|watch_count|global_sessions)\s+(\d+)/gm)].flatMap(
          ([, name, count]) => (Number(count) === 0 ? [] : [`server ${at + 1} has ${name} ${count}`]),
        ),
      )
    }
    for (const end = Date.now() + replyTimeout; (await left()).length > 0; await sleep(200))
      if (Date.now() > end) return void this.complaints.push(...(await left()))
    await using client = await connect(`127.0.0.1:${ensemble.clientPort(1)}`)
    const tree = await client.tree('/')
    const marks = [...(await tree.changes().next()).value!.keys()].filter((path) => /_c_|claim-/.test(path))
    tree.close()
    this.complaints.push(...marks.map((path) => `${path} is left`))
  }

  async stop(): Promise<void> {
    for (const { child } of this.processes) child.kill('SIGKILL')
    for (const proxy of this.proxies) proxy.close()
    await this.ensemble.stop()
  }
}
