/** The changes of members in a scenario. Judges them by the packets between the servers, and by what each server reports as active. */
import { isQuorum, majority } from '../../../spec/quorum/quorum.js'
import { ask } from '../../base/io/four-letter-words.js'
import { connectClient } from '../../client/io/client-socket.js'
import { epochOf, makeZxid } from '../../core/tree/zxid.js'
import { PacketType, type QuorumPacket } from '../../core/wire/peer/quorum-packet.js'
import type { BrokenRule } from '../../simulate/on-servers/follow-path.js'
import type { ProxiedEnsemble } from '../io/proxied-ensemble.js'
import { withLimit } from '../suite/with-limit.js'
import { type HeldPackets, pairsOf } from './held-packets.js'

/** A client's `reconfig`. Servers have their names in the scenario. */
interface Change {
  readonly write: number
  readonly leader: number
  readonly from: readonly number[]
  readonly to: readonly number[]
}

type Proposed = Change & { readonly zxid: bigint }

/** Time limit for a leader's new session, in milliseconds. */
const committing = 5000

const format = (names: readonly number[]): string => `{${names.join(' ')}}`

export class MemberChanges {
  private readonly asked: Change[] = []

  constructor(
    private readonly ensemble: ProxiedEnsemble,
    private readonly packets: HeldPackets,
  ) {}

  add(change: Change): void {
    this.asked.push(change)
  }

  /** The first rule that the packets so far violate. */
  judgePackets(): BrokenRule | undefined {
    const proposed = this.proposed()
    for (const [at, change] of proposed.entries()) {
      const earlier = proposed[at - 1]
      if (earlier && epochOf(earlier.zxid) === epochOf(change.zxid) && !this.isCommitted(earlier)) {
        const found = `server ${change.leader} proposes the members ${format(change.to)} while ${format(earlier.to)} are pending`
        return { rule: 'RECONFIGURATION-11', found }
      }
      const lacking = this.isCommitted(change) ? this.lackingQuorum(change) : undefined
      if (lacking !== undefined)
        return { rule: 'RECONFIGURATION-21', found: `server ${change.leader} commits ${lacking}` }
    }
    return undefined
  }

  /** Asks the servers for their active configuration. */
  async judgeActive(): Promise<BrokenRule | undefined> {
    for (const name of this.ensemble.names) {
      const { version } = await configurationOf(this.ensemble, name)
      const change = this.proposed().find(({ zxid }) => zxid === version)
      const lacking = change && this.lackingQuorum(change)
      if (lacking !== undefined)
        return { rule: 'RECONFIGURATION-80', found: `server ${name} has activated ${lacking}` }
    }
    return undefined
  }

  private proposed(): readonly Proposed[] {
    return this.asked.flatMap((change) => {
      const zxid = this.packets.zxidOf(change.write)
      return zxid === undefined ? [] : [{ ...change, zxid }]
    })
  }

  private isCommitted({ leader, zxid }: Proposed): boolean {
    const { names, quorum } = this.ensemble
    const commits: readonly number[] = [PacketType.COMMITANDACTIVATE, PacketType.COMMIT]
    return names.some((to) =>
      [...quorum.passed(leader, to), ...quorum.waiting(leader, to)].some(
        (packet) => packet !== null && packet.zxid === zxid && commits.includes(packet.type),
      ),
    )
  }

  private lackingQuorum(change: Proposed): string | undefined {
    const holders = new Set([change.leader])
    for (const [leader, learner] of pairsOf(this.ensemble.names))
      if (this.hasAcknowledged(leader, learner, change.zxid)) holders.add(leader).add(learner)
    const names = [...holders].toSorted((a, b) => a - b)
    const lacking = [change.from, change.to].find((voters) => !isQuorum(majority(voters), names))
    if (lacking === undefined) return undefined
    return `the members ${format(change.to)}, which only ${format(names)} have acknowledged: no quorum of ${format(lacking)}`
  }

  /** A later leader completes a change with NEWLEADER (RECONFIGURATION-42), so the ACK of its epoch counts too. */
  private hasAcknowledged(leader: number, learner: number, zxid: bigint): boolean {
    const { quorum } = this.ensemble
    const completes = ({ type, zxid: epoch, data }: QuorumPacket): boolean =>
      type === PacketType.NEWLEADER && epochOf(epoch) > epochOf(zxid) && versionOf(String(data)) === zxid
    const epochs = quorum.passed(leader, learner).filter(completes)
    const counted = [zxid, ...epochs.map((packet) => makeZxid(epochOf(packet.zxid), 0))]
    return quorum
      .passed(learner, leader)
      .some((packet) => packet.type === PacketType.ACK && counted.includes(packet.zxid))
  }
}

function versionOf(text: string): bigint | undefined {
  const [, digits] = /^version=([0-9a-f]+)$/m.exec(text) ?? []
  return digits === undefined ? undefined : BigInt(`0x${digits}`)
}

/** The active configuration of a server that serves, from `conf`. Its members have their names in the scenario. */
async function configurationOf(ensemble: ProxiedEnsemble, name: number) {
  const text = await ask(ensemble.server(name).clientPort, 'conf')
  const sids = [...text.matchAll(/^server\.(\d+)=/gm)].map(([, sid]) => Number(sid))
  return {
    version: versionOf(text),
    members: ensemble.names.filter((each) => sids.includes(ensemble.sids[each - 1]!)),
  }
}

/** The members of a leader that has just committed a write, so that no earlier change is pending. Undefined if there is no such leader. */
export async function settledMembers(ensemble: ProxiedEnsemble): Promise<readonly number[] | undefined> {
  for (const name of ensemble.names) {
    if ((await ensemble.status(name))?.mode !== 'leader') continue
    const session = connectClient({ port: ensemble.server(name).clientPort }).then((client) =>
      client.close().then(() => true),
    )
    if (await withLimit(session, committing).catch(() => false))
      return (await configurationOf(ensemble, name)).members
  }
  return undefined
}
