/** Sends a counterexample's `reconfig` requests for `real-servers.ts`, and validates the resulting packets and active configurations. */
import { isQuorum, majority } from '../../../spec/quorum/quorum.js'
import { ask } from '../../base/io/four-letter-words.js'
import { connectClient } from '../../client/io/client-socket.js'
import { epochOf, makeZxid } from '../../core/tree/zxid.js'
import { PacketType, type QuorumPacket } from '../../core/wire/peer/quorum-packet.js'
import { type Match, none, other, same } from '../../simulate/on-servers/follow-action.js'
import type { BrokenRule } from '../../simulate/on-servers/follow-path.js'
import type { WalkedStep } from '../../simulate/on-servers/walked-path.js'
import type { NamedMembers, ProxiedEnsemble } from '../io/proxied-ensemble.js'
import { waitUntil } from '../suite/wait-until.js'
import { UnusableTarget } from '../io/unusable-target.js'
import { withLimit } from '../suite/with-limit.js'
import { checkFinalState } from './final-state.js'
import { type HeldPackets, pairsOf } from './held-packets.js'
import type { ScenarioWriters } from './writers.js'

/** A client's `reconfig`. Servers have their names in the scenario. */
interface Change {
  readonly write: number
  readonly leader: number
  readonly from: readonly number[]
  readonly to: readonly number[]
}

type ProposedChange = Change & { readonly zxid: bigint }

/** Time limit for a leader's new session, in milliseconds. */
const commitLimitMs = 5000
/** Milliseconds in which servers that run freely must complete or drop a change. */
const changeLimitMs = 120_000

const format = (names: readonly number[]): string => `{${names.join(' ')}}`

export class MemberChanges {
  private readonly asked: Change[] = []

  constructor(
    private readonly ensemble: ProxiedEnsemble,
    private readonly packets: HeldPackets,
    private readonly writers: ScenarioWriters,
  ) {}

  /** A client asks a leader for other members. */
  async request(leader: number, members: NamedMembers, { before, after }: WalkedStep): Promise<Match> {
    const { ensemble, packets } = this
    if (members.participants.some((name) => !ensemble.names.includes(name)))
      return none('the list has a server that does not exist')
    const write = after.world.requests
    const lines = ensemble.linesFor(leader, members)
    if (!(await this.writers.reconfigure(ensemble.server(leader).clientPort, write, lines)))
      return none(`server ${leader} serves no clients`)
    const from = before.locals[leader - 1]!.peer.ensemble.participants
    this.asked.push({ write, leader, from, to: members.participants })
    await packets.untilProposed(write)
    const isProposed = after.world.proposed.some(({ request }) => request === write)
    return isProposed && packets.zxidOf(write) === undefined ? other('it does not propose them') : same
  }

  /** The first rule that the packets so far violate. */
  validatePackets(): BrokenRule | undefined {
    const changes = this.proposed()
    for (const [at, change] of changes.entries()) {
      const earlier = changes[at - 1]
      if (earlier && epochOf(earlier.zxid) === epochOf(change.zxid) && !this.isCommitted(earlier)) {
        const found = `server ${change.leader} proposes the members ${format(change.to)} while ${format(earlier.to)} are pending`
        return { rule: 'RECONFIGURATION-11', code: 'second-change-pending', found }
      }
      const lacking = this.isCommitted(change) ? this.lackingQuorum(change) : undefined
      if (lacking !== undefined)
        return {
          rule: 'RECONFIGURATION-21',
          code: 'commits-without-quorum',
          found: `server ${change.leader} commits ${lacking}`,
        }
    }
    return undefined
  }

  /** A server that serves shows its active configuration in `conf`, any other in its notifications. */
  async validateActive(): Promise<BrokenRule | undefined> {
    for (const name of this.ensemble.names) {
      const { version } = await configurationOf(this.ensemble, name)
      const versions = [version, ...this.notifiedVersions(name)]
      const change = this.proposed().findLast(({ zxid }) => versions.includes(zxid))
      const lacking = change && this.lackingQuorum(change)
      if (lacking !== undefined)
        return {
          rule: 'RECONFIGURATION-80',
          code: 'active-without-quorum',
          found: `server ${name} has activated ${lacking}`,
        }
    }
    return undefined
  }

  private notifiedVersions(name: number): readonly (bigint | undefined)[] {
    const { names, election } = this.ensemble
    return names
      .flatMap((other) => [...election.passed(name, other), ...election.waiting(name, other)])
      .map((sent) => (sent === null || sent === 'hello' ? undefined : versionOf(sent.config ?? '')))
  }

  private proposed(): readonly ProposedChange[] {
    return this.asked.flatMap((change) => {
      const zxid = this.packets.zxidOf(change.write)
      return zxid === undefined ? [] : [{ ...change, zxid }]
    })
  }

  private isCommitted({ write, leader, zxid }: ProposedChange): boolean {
    // A leader that removes itself may close its connections before it has sent the commit.
    if (this.writers.stateOf(write) === 'acknowledged') return true
    const { names, quorum } = this.ensemble
    const commits: readonly number[] = [PacketType.COMMITANDACTIVATE, PacketType.COMMIT]
    return names.some((to) =>
      [...quorum.passed(leader, to), ...quorum.waiting(leader, to)].some(
        (packet) => packet !== null && packet.zxid === zxid && commits.includes(packet.type),
      ),
    )
  }

  private lackingQuorum(change: ProposedChange): string | undefined {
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

/** Checks the members that a leader has in the end. Removed servers need not serve, and can't restart. */
export async function checkLastMembers(
  ensemble: ProxiedEnsemble,
  writers: ScenarioWriters,
): Promise<BrokenRule | undefined> {
  const members = await waitUntil(() => settledMembers(ensemble), changeLimitMs, 100)
  if (members === undefined)
    return {
      rule: 'RECONFIGURATION-85',
      code: 'not-committing',
      found: `no leader commits a write within ${changeLimitMs / 1000} s`,
    }
  if (members.length === 0) throw new UnusableTarget('the leader lists no members in its answer to `conf`')
  return checkFinalState(ensemble, writers, members)
}

/** The members of a leader that has just committed a write, so that no earlier change is pending. Undefined if there is no such leader. */
async function settledMembers(ensemble: ProxiedEnsemble): Promise<readonly number[] | undefined> {
  for (const name of ensemble.names) {
    if ((await ensemble.status(name))?.mode !== 'leader') continue
    const session = connectClient({ port: ensemble.server(name).clientPort }).then((client) =>
      client.close().then(() => true),
    )
    if (await withLimit(session, commitLimitMs).catch(() => false))
      return (await configurationOf(ensemble, name)).members
  }
  return undefined
}
