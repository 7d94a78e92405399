/** Runs the server's election code for `steered-ensemble.ts`, and queues each notification until a replayed step delivers it. */
import { Election } from '../../core/election/election.js'
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'
import { electionOptions } from '../../server/ensemble/election-service.js'
import type { ElectionService } from '../../server/ensemble/ensemble-options.js'
import type { ElectionInput, SentNotification } from '../../core/election/election-steps.js'

/** Milliseconds: longer than any of an election's waits. */
const maxWait = 120_000

interface Member {
  readonly sid: number
  readonly election: Election
  readonly decided: (leader: bigint) => void
  /** Milliseconds that have passed for it. */
  time: number
}

export class MessageElections {
  private readonly members = new Map<number, Member>()
  private readonly mail = new Map<string, SentNotification[]>()

  /** @param capacity notifications that wait for a server; the newest replaces the one before it (ELECTION-75) */
  constructor(private readonly capacity: number) {}

  /** Creates the election service of one server. */
  service(sid: number, ensemble: EnsembleConfig, decided: (leader: bigint) => void): ElectionService {
    const election = new Election(
      electionOptions(BigInt(sid), { active: ensemble, seen: ensemble, previous: [] }),
    )
    const member: Member = { sid, election, decided, time: 0 }
    this.members.set(sid, member)
    const tell = (input: ElectionInput): void => this.tell(member, input)
    return {
      look: ({ zxid, epoch }) => tell({ type: 'LOOK', history: { zxid, peerEpoch: BigInt(epoch) } }),
      named: (leader) => tell({ type: 'NAMED', leader }),
      established: (epoch) => tell({ type: 'ESTABLISHED', peerEpoch: BigInt(epoch) }),
      membersChanged: () => {},
      close: () => Promise.resolve(this.forget(sid)),
    }
  }

  private tell({ sid, election, decided, time }: Member, input: ElectionInput): void {
    for (const effect of election.step(input, time)) {
      if (effect.type === 'SEND') this.put(`${sid} ${effect.to}`, effect.notification)
      else if (effect.type === 'DECIDED') decided(effect.leader)
    }
  }

  isLooking(sid: number): boolean {
    return this.members.get(sid)?.election.state.startsWith('looking') ?? false
  }

  /** Notifications from one server that another has not received, oldest first. */
  waiting(from: number, to: number): readonly SentNotification[] {
    return this.mail.get(`${from} ${to}`) ?? []
  }

  /** Delivers the oldest; not to a server that is down. */
  deliver(from: number, to: number): void {
    const member = this.members.get(to)
    if (member === undefined) return
    const notification = this.mail.get(`${from} ${to}`)?.shift()
    if (notification === undefined) return
    this.tell(member, { type: 'HEARD', from: BigInt(from), notification: { ...notification, version: 2 } })
  }

  /** Advances a server's clock so far that its current election timeout fires. */
  waitOver(sid: number): void {
    const member = this.members.get(sid)
    if (member === undefined) return
    member.time += maxWait
    this.tell(member, { type: 'TICK' })
  }

  /** Lets time pass for all servers, and delivers all notifications. */
  pass(ms: number): void {
    for (const [pair, waiting] of this.mail) {
      const [from, to] = pair.split(' ').map(Number) as [number, number]
      for (let left = waiting.length; left > 0; left--) this.deliver(from, to)
    }
    for (const member of this.members.values()) {
      member.time += ms
      this.tell(member, { type: 'TICK' })
    }
  }

  /** A server stops. Notifications from and to it stay. */
  forget(sid: number): void {
    this.members.delete(sid)
  }

  private put(pair: string, notification: SentNotification): void {
    const waiting = this.mail.get(pair) ?? []
    this.mail.set(pair, waiting)
    waiting.splice(this.capacity - 1, waiting.length, notification)
  }
}
