/** The process of a server under test. Its start is retried while a port is in use, by another program or by its killed predecessor. */
import { setTimeout as sleep } from 'node:timers/promises'
import { isFree } from '../../base/io/free-ports.js'
import { ServerProcess, type ServerProcessOptions } from '../../base/io/server-process.js'
import { UnusableTarget } from './unusable-target.js'

/** A port has stayed busy. */
class BusyPort extends UnusableTarget {}

/** For how long a start is retried, in milliseconds. */
const maxWait = 10_000
const pause = 100
/** The error in the words of C, Java, Go, Rust and Node. */
const busyMessage = /address already in use|EADDRINUSE/i

/** It starts when its ports are free, and again if it exits over one of them. It counts as running meanwhile. */
export class RetriedProcess extends ServerProcess {
  /** How often it has exited by itself, and not over a busy port. */
  exits = 0
  /** The current call of {@link start}, with its deadline. Async steps compare its identity to notice a kill or restart. */
  private run: { readonly until: number } | undefined
  private hasMetBusyPort = false
  private hasAnswered = false

  /** @param ports all that the server listens on */
  constructor(
    options: Omit<ServerProcessOptions, 'onFailure'>,
    private readonly ports: readonly number[],
  ) {
    super({ ...options, onFailure: () => void this.afterExit() })
  }

  override get isRunning(): boolean {
    return this.run !== undefined
  }

  override start(): void {
    if (this.run !== undefined) return
    this.run = { until: performance.now() + maxWait }
    this.hasMetBusyPort = false
    this.hasAnswered = false
    void this.startWhenFree()
  }

  override kill(): Promise<void> {
    this.run = undefined
    return super.kill()
  }

  override stop(): Promise<void> {
    this.run = undefined
    return super.stop()
  }

  /** Records that the server has answered. Until the next start, `busyMessage` in its output causes no retry. */
  noteAnswer(): void {
    this.hasAnswered = true
  }

  /** Throws {@link BusyPort} if that is why the server doesn't run. */
  demandPorts(): void {
    if (!this.hasMetBusyPort) return
    throw new BusyPort(`one of the ports ${this.ports.join(', ')} stays busy: ${this.output || 'no output'}`)
  }

  private async startWhenFree(): Promise<void> {
    const { run } = this
    for (;;) {
      const areFree = await this.arePortsFree()
      if (this.run !== run) return
      if (areFree) return super.start()
      if (performance.now() > run!.until) return this.giveUp(true)
      await sleep(pause)
      if (this.run !== run) return
    }
  }

  private async afterExit(): Promise<void> {
    const { run } = this
    // Only the server can see that TIME_WAIT blocks its port, because Node binds with SO_REUSEADDR.
    const isBusy = (!this.hasAnswered && busyMessage.test(this.latestOutput)) || !(await this.arePortsFree())
    if (run === undefined || this.run !== run) return
    if (!isBusy || performance.now() > run.until) return this.giveUp(isBusy)
    await sleep(pause)
    if (this.run === run) await this.startWhenFree()
  }

  private giveUp(hasMetBusyPort: boolean): void {
    this.run = undefined
    this.hasMetBusyPort = hasMetBusyPort
    if (!hasMetBusyPort) this.exits++
  }

  private async arePortsFree(): Promise<boolean> {
    return (await Promise.all(this.ports.map(isFree))).every(Boolean)
  }
}

const maxAttempts = 3

/** Repeats work that takes new ports each time, if one of them is busy: for a server, or for the suite's own listeners. */
export async function onOtherPorts<T>(work: () => Promise<T>): Promise<T> {
  for (let times = 1; ; times++)
    try {
      return await work()
    } catch (error) {
      const isBusy = error instanceof BusyPort || (error instanceof Error && busyMessage.test(error.message))
      if (!isBusy || times === maxAttempts) throw error
    }
}
