/** Makes `schedule-run.ts` strict where its tolerance would let a server pass without a variant's change, and records what a run has shown. */
import { nameOfPacket } from '../../../../simulate/on-servers/spec-packets.js'
import { DeviationError } from '../../../suite/oracle/deviation.js'
import type { LeaderConnection } from '../../leader-connection.js'
import { LearnerConnection } from '../../learner-connection.js'
import { nameOfCompared, type SyncComparison } from '../expected-packets.js'
import type { ScheduleTurn } from '../turn.js'
import { type Difference, entireChange } from './differences.js'

export class ChangeChecks {
  /** The differences in the turns that the server has passed. */
  private readonly passed: Difference[] = []
  private roles = 0

  pass({ differences, event }: ScheduleTurn): void {
    this.passed.push(...differences)
    if (event.type === 'ELECTED') this.roles++
  }

  /** The changes that had this effect. Changes can cancel each other, so none is visible unless the unchanged spec would have failed. */
  list(effect: 'visible' | 'batched'): readonly string[] {
    const changes = new Set(this.passed.filter((each) => each.effect === effect).map(({ change }) => change))
    return effect === 'visible' && !changes.has(entireChange) ? [] : [...changes]
  }

  /** Whether these are the run's first differences that forbid a packet. Long waits at all of them would let connections time out. */
  forbidsFirst(differences: readonly Difference[]): boolean {
    const forbids = ({ forbidden }: Difference) => forbidden.length > 0
    return differences.some(forbids) && !this.passed.some(forbids)
  }

  /** How to compare the synchronization that a turn sends to a learner. */
  chooseComparison({ sends, differences }: ScheduleTurn, sid: number): SyncComparison {
    const packetsIn = (all: typeof sends) => all.filter(({ to }) => to === sid).map(({ packet }) => packet)
    const [first, ...rest] = packetsIn(sends)
    const others = differences
      .map(({ reaction }) => packetsIn(reaction.sends))
      .filter((packets) => packets.some(({ type }) => type === 'NEWLEADER'))
    if (others.some(([begin]) => begin?.type !== first!.type)) return 'kind'
    const namesOf = (packets: typeof rest) => packets.map(nameOfCompared).join()
    if (others.some((packets) => namesOf(packets) !== namesOf([first!, ...rest]))) return 'packets'
    // The variant could have changed the kind, but hasn't. After its first role, a real server's committed log depends on when it took
    // snapshots, and BROADCAST-34b allows DIFF in place of SNAP.
    return others.length > 0 && this.roles === 1 && first!.type !== 'SNAP' ? 'kind' : 'effect'
  }
}

/** Whether only a server without the change sends this packet. */
export const isForbidden = (differences: readonly Difference[], sid: number, name: string): boolean =>
  differences.some(({ forbidden }) =>
    forbidden.some(({ to, packet }) => to === sid && nameOfPacket(packet) === name),
  )

/** A learner may send additional ACKs (BROADCAST-57), but not those that the variant removes. */
export function expectNoForbiddenAck(
  { differences, rules }: ScheduleTurn,
  links: ReadonlyMap<number, LearnerConnection | LeaderConnection>,
): void {
  for (const { to, packet } of differences.flatMap(({ forbidden }) => forbidden)) {
    const link = links.get(to)
    if (packet.type !== 'ACK' || !(link instanceof LearnerConnection)) continue
    const count = (zxids: readonly bigint[]) => zxids.filter((each) => each === BigInt(packet.zxid)).length
    if (count(link.acks) > count(link.due))
      throw new DeviationError(
        rules[0] ?? 'BROADCAST-52',
        'not-silent ACK',
        `server ${to} gets ${nameOfPacket(packet)}`,
        ['no packet is due'],
      )
  }
}
