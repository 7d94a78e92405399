/** Processes that use all recipes on an ensemble, with faults on the way, and the verdict of what they did. */
import { type ChildProcess, fork } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { type Client, connect } from '../../src/client/io/connect.js'
import { Relay } from '../support/relay.js'
import { type Kind, MixedEnsemble } from './mixed-ensemble.js'
import { type WorkerReport } from './recipe-worker.js'
import { type Fact, names, trials } from './recipes-on-trial.js'

const script = fileURLToPath(new URL('./recipe-worker.js', import.meta.url))
const recipes = Object.keys(trials)
/** Within this, in milliseconds, everything works again after a fault. */
const replyTimeout = 25_000

export class RecipeProcesses {
  readonly reports: (WorkerReport & { readonly name: string })[] = []
  private readonly processes = new Map<string, ChildProcess>()
  private readonly proxies: Relay[] = []
  private client: Client | undefined

  private constructor(readonly ensemble: MixedEnsemble) {}

  /** Three servers of a kind, and three processes that connect to them through proxies. Resolves when all recipes work. */
  static async start(kind: Kind): Promise<RecipeProcesses> {
    const all = new RecipeProcesses(await MixedEnsemble.of([kind, kind, kind]))
    try {
      await all.begin()
      return all
    } catch (error) {
      await all.stop()
      throw error
    }
  }

  private async begin(): Promise<void> {
    const { ensemble, proxies } = this
    for (const sid of ensemble.sids) ensemble.start(sid)
    await ensemble.untilServing(...ensemble.sids)
    const ports = ensemble.sids.map((sid) => ensemble.clientPort(sid))
    const client = (this.client = await connect(ports.map((port) => `127.0.0.1:${port}`).join()))
    for (const { log } of Object.values(trials)) if (log !== undefined) await client.create(log)
    for (const port of ports) proxies.push(await Relay.to(port))
    for (const name of names) this.fork(name)
    await this.allTakeTurns()
  }

  private fork(name: string): void {
    const servers = this.proxies.map(({ address }) => address).join()
    const child = fork(script, [servers, name], { serialization: 'advanced' })
    child.on('message', (report: WorkerReport) => this.reports.push({ ...report, name }))
    this.processes.set(name, child)
  }

  /** Loses what all processes send or are sent for a while, and ends their connections. */
  async lose(what: 'answers' | 'everything', ms: number): Promise<void> {
    await Promise.all(this.proxies.map((proxy) => proxy.lose(what, ms)))
  }

  signal(name: string, signal: NodeJS.Signals): void {
    this.processes.get(name)!.kill(signal)
  }

  /** Resolves when every process has completed one more turn of every recipe. */
  async allTakeTurns(): Promise<void> {
    const from = this.reports.length
    await this.until('a turn', (name, recipe) =>
      this.reports.some(
        (each, at) => at >= from && each.type === 'turn' && each.name === name && each.recipe === recipe,
      ),
    )
  }

  /** The next report that is so. */
  async next(isSo: (report: WorkerReport) => boolean): Promise<WorkerReport & { readonly name: string }> {
    const from = this.reports.length
    for (const end = Date.now() + replyTimeout; Date.now() < end; await sleep(1)) {
      const found = this.reports.slice(from).find(isSo)
      if (found !== undefined) return found
    }
    throw new Error('the processes do not go on')
  }

  /** Ends the turns. @returns everything that is wrong */
  async validate(): Promise<readonly string[]> {
    for (const child of this.processes.values()) child.send('finish')
    await this.until('the last turn', (name, recipe) =>
      this.reports.some((each) => each.type === 'finished' && each.name === name && each.recipe === recipe),
    )
    const client = this.client!
    // Unlike `sync` on Apache's leader, a write waits for all earlier ones (SERVICE-33).
    await client.setData('/', '')
    const complaints = this.reports.flatMap((each) =>
      each.type === 'failed' ? [`${each.name}, ${each.recipe}: ${each.message}`] : [],
    )
    for (const recipe of recipes) {
      const { validate, folders = [] } = trials[recipe]!
      const facts = this.reports.flatMap((each): Fact[] =>
        each.type === 'fact' && each.recipe === recipe ? [each.fact] : [],
      )
      const wrong = [...(await validate(client, facts, names))]
      for (const folder of folders) wrong.push(...(await this.left(folder)))
      complaints.push(...wrong.map((what) => `${recipe}: ${what}`))
    }
    return complaints
  }

  async stop(): Promise<void> {
    for (const child of this.processes.values()) child.kill('SIGKILL')
    for (const proxy of this.proxies) proxy.close()
    await this.client?.close()
    await this.ensemble.stop()
  }

  /** Cleaning up goes on after a failed turn, and takes up to a session's timeout. */
  private async left(folder: string): Promise<readonly string[]> {
    for (const end = Date.now() + 10_000; ; await sleep(100)) {
      const { children } = await this.client!.getChildren(folder)
      if (children.length === 0) return []
      if (Date.now() > end) return [`${children.join()} is left in ${folder}`]
    }
  }

  private async until(what: string, isSo: (name: string, recipe: string) => boolean): Promise<void> {
    const missing = (): readonly string[] =>
      names.flatMap((name) =>
        recipes.filter((recipe) => !isSo(name, recipe)).map((recipe) => `${name}, ${recipe}`),
      )
    for (const end = Date.now() + replyTimeout; missing().length > 0; await sleep(50))
      if (Date.now() > end) throw new Error(`${what} is missing: ${missing().join('; ')}`)
  }
}
