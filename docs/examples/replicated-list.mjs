/**
 * Replicates a list across three servers with `zoospec/broadcast`. A long-running server must also do the following:
 *
 * - It calls `tick(now)` several times per `tickTime`.
 * - It reports failures to its core. If the log fails, it sends either kind of core `LOG_FAILED`. If a connection closes,
 *   it sends a learner `CLOSED`, or calls `disconnected(id)` on a leader.
 * - It buffers a learner's incoming messages while `isReading` is false, which means that the learner is waiting for its disk.
 * - It carries out the other effects that the types `LeaderEffect` and `LearnerEffect` describe.
 * - The effect `LEFT` means that the core has stopped leading or following. The server then brings its state in line with
 *   its log, elects the server with the highest `currentEpoch` and `lastZxid`, and creates new cores.
 */
import { CommittedLog, EffectLoop, LeaderCore, LearnerCore } from 'zoospec/broadcast'

class Server {
  disk = { acceptedEpoch: 0, currentEpoch: 0, snapshot: { zxid: 0n, list: [] }, log: [] }
  state = this.disk.snapshot
  // Carries out all effects of a step, in order, before the next step begins.
  loop = new EffectLoop((effect) => this.carryOut(effect))
  constructor(Core, options) {
    const limits = { tickTime: 2000, initLimit: 10, syncLimit: 5 }
    const committedLog = new CommittedLog()
    this.core = new Core({ ...this.disk, lastZxid: this.state.zxid, committedLog, ...limits, ...options })
  }
  step = (event) => this.loop.run(() => this.core.step(event))
  // Write, sync, and only then report. The core sends no promise before the report.
  write(change, report) {
    Object.assign(this.disk, change)
    this.step(report)
  }
  carryOut({ type, epoch, transaction, to, message, upTo }) {
    const { disk, state } = this
    const zxid = transaction?.header.zxid
    if (type === 'WRITE_ACCEPTED_EPOCH') this.write({ acceptedEpoch: epoch }, { type: 'ACCEPTED_EPOCH_WRITTEN' })
    if (type === 'WRITE_CURRENT_EPOCH') this.write({ currentEpoch: epoch }, { type: 'CURRENT_EPOCH_WRITTEN' })
    if (type === 'APPEND') this.write({ log: [...disk.log, transaction] }, { type: 'LOGGED', zxid })
    if (type === 'WRITE_SNAPSHOT') this.write({ snapshot: state, log: [] }, { type: 'SNAPSHOT_WRITTEN' })
    // Send at once, and in order on each connection.
    if (type === 'SEND') this.send(message, to)
    if (type === 'SEND_SNAPSHOT') this.sendSnapshot(to, upTo)
    // Apply on COMMIT, never on APPEND: a transaction that is only logged can still be lost.
    if (type === 'COMMIT') this.state = { zxid, list: [...state.list, transaction.text] }
    if (type === 'ESTABLISHED') console.log(`in sync, epoch ${epoch}`)
  }
}

const quorums = { isVoter: () => true, isQuorum: (sids) => sids.size >= 2 }
const leader = new Server(LeaderCore, { sid: 1n, quorums })
const learners = [2n, 3n].map((sid) => new Server(LearnerCore, { sid }))
leader.send = (message, id) => learners[id].loop.run(() => learners[id].core.received(message))
// Copy the leader's state to a learner that lacks more than the committed log has.
leader.sendSnapshot = (id, zxid) => {
  leader.send({ type: 'SNAP', zxid }, id)
  learners[id].state = { zxid, list: leader.state.list }
  learners[id].step({ type: 'SNAPSHOT_RECEIVED' })
  leader.loop.run(() => leader.core.snapshotSent(id))
}
leader.step({ type: 'LEAD' })
for (const [id, learner] of learners.entries()) {
  learner.send = (message) => leader.loop.run(() => leader.core.received(id, message))
  leader.loop.run(() => leader.core.connected(id))
  learner.step({ type: 'FOLLOW' })
}
leader.step({ type: 'PROPOSE', build: (zxid) => ({ header: { zxid }, text: 'hello' }) })
console.log(learners.map(({ state }) => state.list))
