/** The simulation's oracle for bounded memory (WIRE-84): each queue of a server may exceed its limit by one item at most. */
import type { ServerCore } from '../../server/core.js'
import type { HeldBytes } from '../../server/ensemble/held-bytes.js'
import { entryOverhead, type Limits } from '../../server/limits.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { SimulatedMember } from '../ensemble/simulated-member.js'

export class MemoryOracle {
  /** The largest weight of a transaction so far: the bytes that it counts for in the server's queues. */
  private heaviest = 0

  constructor(
    private readonly limits: Limits,
    private readonly learners: number,
  ) {}

  weighed(weight: number): void {
    this.heaviest = Math.max(this.heaviest, weight)
  }

  check({ sid, server, clientPort }: SimulatedMember): void {
    if (server?.isStarted !== true) return
    const { limits } = this
    this.checkReplication(sid, server.heldBytes)
    if (server.core !== undefined) this.checkClients(sid, server.core)
    atMost(sid, 'unused buffers of one socket', clientPort.maxWasted, limits.connectionInput)
  }

  private checkClients(sid: bigint, { connections, context, notifications, state }: ServerCore): void {
    const { limits, heaviest } = this
    // The largest possible request. `limits.frame` is the maximum size of a client's packet.
    const request = entryOverhead + limits.frame + limits.identities
    let input = 0
    for (const connection of connections.values()) {
      const { backlog, splitter } = connection.input
      // A connection's own allowance, plus one more socket read. Only the excess counts against the shared limit.
      const own = limits.connectionInput + limits.outputChunk + 2 * entryOverhead
      input += Math.max(0, (backlog?.bytes ?? 0) + (splitter?.buffered ?? 0) - own)
    }
    atMost(sid, 'input', input, limits.input)
    atMost(sid, 'requests', context.throttle.bytes, 2 * limits.requests + request)
    atMost(sid, 'changes', notifications.bytes, limits.changes + 2 * heaviest)
    atMost(sid, 'output', context.output.bytes, limits.output)
    atMost(
      sid,
      'one huge reply',
      context.output.hugeBytes,
      state.tree.approximateDataSize + 10 * limits.frame,
    )
  }

  private checkReplication(sid: bigint, held: HeldBytes): void {
    const { limits, heaviest } = this
    const window = 2 * (limits.proposals + heaviest)
    // A learner buffers all that the leader sends during synchronization, until it may log and apply that.
    const synchronization = limits.learnerBacklog
    atMost(sid, 'proposals', held.proposals, window + synchronization)
    atMost(sid, 'forwarded requests', held.forwarded, this.learners * limits.forwardedAhead)
    atMost(
      sid,
      "a learner's backlog",
      held.backlog,
      limits.learnerBacklog + window + 2 * limits.committedLog + limits.learnerLag,
    )
    atMost(sid, 'unread packets', held.unread, 2 * limits.packet)
    atMost(sid, 'unlogged records', held.unlogged, window + synchronization)
    atMost(sid, 'the committed log', held.committedLog, limits.committedLog + heaviest)
    atMost(sid, 'old versions of znodes', held.oldVersions, this.learners * (limits.oldVersions + window))
    atMost(sid, "a snapshot's piece", held.snapshotChunk, limits.snapshotChunk + limits.transaction)
  }
}

function atMost(sid: bigint, queue: string, bytes: number, bound: number): void {
  if (bytes > bound)
    throw new Violation('WIRE-84', `server ${sid} holds ${bytes} bytes in ${queue}; the bound is ${bound}`)
}
