/**
 * Steers leader elections while `real-servers.ts` replays a counterexample: the proxies forward votes only during a step that elects or finds
 * a leader. A server's next quorum connection shows which leader it has chosen.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { ProxiedEnsemble } from '../io/proxied-ensemble.js'
import { waitUntil } from '../suite/wait-until.js'
import { type HeldPackets, pairsOf } from './held-packets.js'

/** Milliseconds. Servers without an answer repeat their notifications after growing pauses. */
const timeout = 20_000
/** Time in which a leader notices the loss of its quorum, in milliseconds: it checks once a tick. */
const quorumLossTime = 30_000

export class Elections {
  /** The round in which each server has found its leader. */
  private readonly rounds = new Map<number, bigint>()

  constructor(
    private readonly ensemble: ProxiedEnsemble,
    private readonly packets: HeldPackets,
  ) {
    this.hold()
  }

  /** Lets servers elect a leader: the one that all others of them connect to. Undefined after a timeout. */
  async elect(quorum: readonly number[]): Promise<number | undefined> {
    const found = await this.among(quorum, () => {
      const leaders = quorum.flatMap((name) => this.leaderOf(name) ?? [])
      const [leader] = leaders
      if (leader === undefined || leaders.length !== quorum.length - 1) return undefined
      return leaders.every((other) => other === leader) && this.leaderOf(leader) === undefined
        ? leader
        : undefined
    })
    if (found !== undefined) this.settle(quorum, quorum)
    return found
  }

  /** Lets a server find the leader that others have. */
  async join(name: number, others: readonly number[]): Promise<number | undefined> {
    const found = await this.among([name, ...others], () => this.leaderOf(name))
    if (found !== undefined) this.settle([name], [name, ...others])
    return found
  }

  /** Whether a server that has found a leader starts to look for one again. */
  isLooking(name: number): boolean {
    const { election } = this.ensemble
    return this.others(name).some((other) => {
      const told = election.waiting(name, other).at(-1)
      return (
        typeof told === 'object' && told?.state === 'LOOKING' && told.round > (this.rounds.get(name) ?? 0n)
      )
    })
  }

  /** Waits until the server looks for a leader again; false after a timeout. */
  async untilLooking(name: number): Promise<boolean> {
    for (const end = performance.now() + quorumLossTime; !this.isLooking(name); await sleep(50)) {
      if (performance.now() > end) return false
      if (this.isAlone(name) && (await this.ensemble.status(name))?.mode === undefined) return true
    }
    return true
  }

  release(names = this.ensemble.names): void {
    for (const [from, to] of pairsOf(names)) this.ensemble.election.release(from, to)
  }

  private hold(): void {
    const { names, election } = this.ensemble
    for (const [from, to] of pairsOf(names))
      election.hold(from, to, (told) => told !== null && told !== 'hello')
  }

  /**
   * The servers have found their leader. Their pending notifications belong to that election; those of the next one replace them
   * (ELECTION-75).
   */
  private settle(names: readonly number[], all: readonly number[]): void {
    const { election } = this.ensemble
    const told = all.flatMap((name) =>
      this.others(name).flatMap((other) => [
        ...election.passed(name, other),
        ...election.waiting(name, other),
      ]),
    )
    const rounds = told.flatMap((each) => (typeof each === 'object' && each !== null ? [each.round] : []))
    const round = rounds.reduce((max, each) => (each > max ? each : max), 0n)
    for (const name of names) {
      this.rounds.set(name, round)
      for (const other of this.others(name)) election.drop(name, other)
    }
  }

  /** No other server runs that could receive its notifications. */
  private isAlone(name: number): boolean {
    return this.others(name).every((other) => !this.ensemble.server(other).isRunning)
  }

  private others(name: number): readonly number[] {
    return this.ensemble.names.filter((other) => other !== name)
  }

  /** The server that a learner tries to reach, without a connection yet. */
  private leaderOf(name: number): number | undefined {
    return this.ensemble.names.find(
      (leader) =>
        leader !== name && /^(FOLLOWER|OBSERVER)INFO/.test(this.packets.waiting(name, leader).at(-1) ?? ''),
    )
  }

  private among(names: readonly number[], found: () => number | undefined): Promise<number | undefined> {
    this.release(names)
    return waitUntil(found, timeout, 20).finally(() => this.hold())
  }
}
