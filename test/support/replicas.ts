/**
 * A leader and learners without a network. The test decides when the leader gets what learners forward, and when its proposals
 * are committed everywhere. The broadcast in between has its own tests.
 */
import type { Forwarded } from '../../src/core/broadcast/learner-event.js'
import { LeaderReplication } from '../../src/server/replication/leader-replication.js'
import { LearnerReplication } from '../../src/server/replication/learner-replication.js'
import type { Transaction } from '../../src/core/tree/txn.js'
import type { ServerConfig } from '../../src/server/config/config.js'
import { Bench } from './bench.js'

interface Learner {
  readonly sid: bigint
  readonly bench: Bench
  readonly replication: LearnerReplication
}

export const epoch = 3

export class Replicas {
  readonly leader: Bench
  readonly learners: Learner[] = []
  /** Proposals that are not committed. */
  readonly proposed: Transaction[] = []
  /** Forwarded requests that the leader doesn't have yet. */
  readonly forwarded: { readonly from: Learner; readonly message: Forwarded }[] = []
  private replication!: LeaderReplication
  private readonly syncs: { readonly behind: Transaction; readonly answer: () => void }[] = []

  /** The leader is server 1; the learners come after it. */
  constructor(learners: number, config: Partial<ServerConfig> = {}) {
    let zxid = BigInt(epoch) << 32n
    const leading = {
      betweenSteps: (action: () => void) => action(),
      propose: (build: (zxid: bigint) => Transaction) => void this.proposed.push(build(++zxid)),
      sync: () => this.whenCommitted(() => this.leader.core.replicate(() => this.replication.synced())),
    }
    this.leader = new Bench(
      config,
      (_journal, parts) => (this.replication = new LeaderReplication(leading, parts)),
    )
    for (let sid = 2; sid < 2 + learners; sid++) this.addLearner(sid, config)
  }

  /** The client side of a server, by its sid. */
  server(sid: number): Bench {
    return sid === 1 ? this.leader : this.learners[sid - 2]!.bench
  }

  /** Connects a client to a server and waits for its session. */
  connect(sid: number, connection: number): void {
    this.server(sid).greet(connection)
    this.settle()
    this.server(sid).sent.delete(connection)
  }

  /** A learner sends something that no learner should. */
  request(sid: number, message: Extract<Forwarded, { type: 'REQUEST' }>): void {
    this.replication.request(BigInt(sid), message)
  }

  /** Delivers forwarded requests to the leader. */
  deliver(): void {
    for (const { from, message } of this.forwarded.splice(0)) this.take(from, message)
    this.flush()
  }

  /** Commits the oldest proposals, or all, on the leader and on every learner. */
  commit(count = this.proposed.length): void {
    for (const transaction of this.proposed.splice(0, count)) {
      this.leader.core.replicate(() => this.replication.committed(transaction))
      for (const { bench, replication } of this.learners)
        bench.core.replicate(() => replication.committed(transaction))
      while (this.syncs[0]?.behind === transaction) this.syncs.shift()!.answer()
    }
    this.flush()
  }

  /** Completes everything that is in progress. */
  settle(): void {
    while (this.forwarded.length > 0 || this.proposed.length > 0) {
      this.deliver()
      this.commit()
    }
  }

  private addLearner(sid: number, config: Partial<ServerConfig>): void {
    const forward = (message: Forwarded) => void this.forwarded.push({ from: learner, message })
    const replication = new LearnerReplication(forward)
    const learner: Learner = {
      sid: BigInt(sid),
      replication,
      bench: new Bench(config, () => replication, sid),
    }
    this.learners.push(learner)
  }

  private take(from: Learner, message: Forwarded): void {
    this.leader.core.replicate(() => {
      if (message.type === 'REQUEST') this.replication.request(from.sid, message)
      else if (message.type === 'SYNC')
        this.whenCommitted(() => from.bench.core.replicate(() => from.replication.synced()))
      else {
        const isAlive = this.replication.renew(from.sid, message.sessionId, message.timeout)
        from.bench.core.replicate(() => from.replication.revalidated(message.sessionId, isAlive))
      }
    })
  }

  private whenCommitted(answer: () => void): void {
    const behind = this.proposed.at(-1)
    if (behind === undefined) answer()
    else this.syncs.push({ behind, answer })
  }

  private flush(): void {
    for (const { core } of [this.leader, ...this.learners.map(({ bench }) => bench)]) core.flush()
  }
}
