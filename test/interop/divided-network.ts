/** A network between two groups of servers that can lose packets and can be cut. Within a group, servers are connected directly. */
import type { Member } from '../../src/base/io/ensemble-processes.js'
import {
  type Chunk,
  cutNotifications,
  cutPackets,
  type ElectionChunk,
} from '../../src/conform/io/peer-chunks.js'
import { PeerProxies } from '../../src/conform/io/peer-proxies.js'
import type { QuorumPacket } from '../../src/core/wire/peer/quorum-packet.js'

export class DividedNetwork {
  /** May overwrite the bytes of each packet between the groups. */
  edit?: (packet: Chunk<QuorumPacket>) => void
  private readonly quorum = new PeerProxies<QuorumPacket>({
    cut: () => (bytes) => {
      const cut = cutPackets()(bytes)
      for (const packet of cut.chunks) this.edit?.(packet)
      return cut
    },
    replyTimeout: 3000,
  })
  private readonly election: PeerProxies<ElectionChunk> = new PeerProxies<ElectionChunk>({
    cut: (from, to, isCaller) =>
      cutNotifications(isCaller ? { host: '127.0.0.1', port: this.election.portOf(to, from)! } : undefined),
    keepsNewest: true,
  })

  private constructor(
    private readonly first: readonly number[],
    private readonly second: readonly number[],
  ) {}

  /** @param first the sids of one group */
  static async between(members: readonly Member[], first: readonly number[]): Promise<DividedNetwork> {
    const second = members.map(({ sid }) => sid).filter((sid) => !first.includes(sid))
    const network = new DividedNetwork(first, second)
    await network.quorum.open(members.map(({ quorum }) => quorum))
    await network.election.open(members.map(({ election }) => election))
    return network
  }

  /** The ports at which a server finds a member. */
  seenBy(sid: number, member: Member): Member {
    if (this.first.includes(sid) === this.first.includes(member.sid)) return member
    return {
      ...member,
      quorum: this.quorum.portOf(sid, member.sid)!,
      election: this.election.portOf(sid, member.sid)!,
    }
  }

  /** Holds back what leaders and learners of the two groups send to each other, from a packet of this type on. Their connections stay open. */
  silence(type?: number): void {
    const holds = (packet: QuorumPacket | null) => type === undefined || packet?.type === type
    this.forAll((one, other) => {
      this.quorum.hold(one, other, holds)
      this.quorum.hold(other, one, holds)
    })
  }

  /** Waits until a packet of this type is held back. */
  async untilHeld(type: number, from: number, to: number): Promise<void> {
    const isHeld = () => this.quorum.waiting(from, to).some((packet) => packet?.type === type)
    for (const end = Date.now() + 10_000; !isHeld(); await this.quorum.more(100))
      if (Date.now() > end) throw new Error(`server ${from} sends server ${to} no packet of type ${type}`)
  }

  /** Loses what is held back, and all connections between the groups. */
  cut(): void {
    this.forAll((one, other) => {
      for (const [from, to] of [
        [one, other],
        [other, one],
      ] as const) {
        this.quorum.drop(from, to)
        this.quorum.release(from, to)
      }
      this.quorum.cut(one, other)
      this.election.cut(one, other)
    })
  }

  /** Connects the groups again, and delivers what is held back. */
  heal(): void {
    this.forAll((one, other) => {
      this.quorum.release(one, other)
      this.quorum.release(other, one)
      this.quorum.heal(one, other)
      this.election.heal(one, other)
    })
  }

  close(): void {
    this.quorum.close()
    this.election.close()
  }

  private forAll(act: (one: number, other: number) => void): void {
    for (const one of this.first) for (const other of this.second) act(one, other)
  }
}
