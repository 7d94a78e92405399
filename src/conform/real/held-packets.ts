/** Holds quorum packets in the proxies until `real-servers.ts` delivers them, in the order of the counterexample that it replays. Pings pass. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { ProxiedEnsemble } from '../io/proxied-ensemble.js'
import { PacketType, type QuorumPacket } from '../../core/wire/peer/quorum-packet.js'
import { newConfiguration } from '../../core/tree/txn.js'
import { holdsWithin } from '../suite/wait-until.js'
import { messageOf, type SharedHistory, describeMessage, type Write } from './shared-zxids.js'
import type { ScenarioWriters } from './writers.js'

/** Packets that scenarios leave out. */
const free: readonly number[] = [PacketType.PING, PacketType.REVALIDATE, PacketType.SYNC]
const isHeld = (packet: QuorumPacket | null): boolean => packet === null || !free.includes(packet.type)

/** Time limit for an expected packet, in milliseconds. */
const timeout = 8000
/** Time after which an unexpected packet is taken as the last one, in milliseconds. */
const quiet = 3000
/** Time in which a server processes a packet, in milliseconds. */
const processingMs = 300
/** After so many steps without an effect, the servers have diverged from the scenario and are no longer waited for. */
const maxMisses = 3
const divergedTimeout = 300

export class HeldPackets {
  /** The zxids of the scenario's writes on the servers. */
  private readonly writes = new Map<number, Write>()
  private misses = 0

  constructor(
    private readonly ensemble: ProxiedEnsemble,
    private readonly past: SharedHistory,
    private readonly writers: ScenarioWriters,
  ) {
    for (const write of past.writes) this.writes.set(write.number, write)
    for (const [from, to] of pairsOf(ensemble.names)) ensemble.quorum.hold(from, to, isHeld)
  }

  /** Held packets from one server to another, the oldest first. */
  waiting(from: number, to: number): readonly string[] {
    const held = this.ensemble.quorum.waiting(from, to).filter(isHeld)
    for (const packet of held) if (packet !== null) this.learn(packet)
    return held.map((packet) => (packet === null ? 'its end' : this.describe(packet)))
  }

  /** A packet in the scenario's words. */
  describe(packet: QuorumPacket): string {
    return describeMessage(messageOf(packet), [...this.writes.values()], this.past.epochsAhead)
  }

  /** The held packets, as soon as they are the expected ones or no more come. */
  async until(
    from: number,
    to: number,
    isWanted: (names: readonly string[]) => boolean,
  ): Promise<readonly string[]> {
    const hasDiverged = this.misses >= maxMisses
    const begun = performance.now()
    let [names, since] = [this.waiting(from, to), begun]
    while (!isWanted(names)) {
      const now = performance.now()
      const [max, still] = hasDiverged ? [divergedTimeout, divergedTimeout] : [timeout, quiet]
      if (now - begun > max || (names.length > 0 && now - since > still)) {
        this.misses++
        return names
      }
      await this.ensemble.quorum.more(100)
      const next = this.waiting(from, to)
      if (next.join() !== names.join()) since = now
      names = next
    }
    this.misses = 0
    return names
  }

  /** Delivers the oldest held packet. */
  pass(from: number, to: number): void {
    this.ensemble.quorum.pass(from, to)
  }

  /** Waits until a leader has assigned a zxid to a write. */
  async untilProposed(write: number): Promise<void> {
    await holdsWithin(() => this.zxidOf(write) !== undefined, quiet)
  }

  /** The zxid with which a write was proposed. */
  zxidOf(write: number): bigint | undefined {
    for (const [from, to] of pairsOf(this.ensemble.names)) this.waiting(from, to)
    return this.writes.get(write)?.zxid
  }

  cut(a: number, b: number): void {
    this.ensemble.quorum.cut(a, b)
    this.ensemble.election.cut(a, b)
  }

  heal(a: number, b: number): void {
    this.ensemble.quorum.heal(a, b)
    this.ensemble.election.heal(a, b)
  }

  /** Closes all connections of a server; the other servers don't notice yet. */
  loseAll(name: number): void {
    const { quorum, names } = this.ensemble
    for (const peer of names) {
      if (peer === name) continue
      quorum.cut(peer, name)
      while (quorum.waiting(peer, name).includes(null)) quorum.pass(peer, name)
      quorum.heal(peer, name)
    }
  }

  /** Delivers all held packets in order and holds back no more. */
  async release(): Promise<void> {
    const { names, quorum } = this.ensemble
    for (const [from, to] of pairsOf(names))
      for (let left = quorum.waiting(from, to).length; left > 0; left--) {
        quorum.pass(from, to)
        await sleep(processingMs)
      }
    for (const [from, to] of pairsOf(names)) quorum.release(from, to)
    for (const [from, to] of pairsOf(names)) this.heal(from, to)
  }

  /** Records a proposed write's zxid. A create is recognized by its path, and a reconfig by its session. */
  private learn(packet: QuorumPacket): void {
    if (packet.type !== PacketType.PROPOSAL && packet.type !== PacketType.INFORM) return
    const message = messageOf(packet)
    if (!('transaction' in message)) return
    const { txn, header } = message.transaction
    const isChange = newConfiguration(message.transaction) !== undefined
    const number = isChange
      ? this.writers.numbers.find((write) => this.writers.sessionOf(write) === header.clientId)
      : ('path' in txn ? /^\/write-(\d+)$/.exec(txn.path) : null)?.[1]
    if (number !== undefined) this.writes.set(Number(number), { number: Number(number), zxid: header.zxid })
  }
}

/** All ordered pairs of different servers. */
export const pairsOf = (names: readonly number[]): readonly (readonly [number, number])[] =>
  names.flatMap((from) => names.filter((to) => to !== from).map((to) => [from, to] as const))
