/**
 * Whole servers on simulated machines, driven by commands. The simulation validates each server's trace on the spec's machines,
 * and checks the invariants BROADCAST-70 to BROADCAST-85.
 */
import assert from 'node:assert/strict'
import { makeZxid, type Sid } from '../../../spec/broadcast/zxid.js'
import { transactionOf } from '../../../src/simulate/on-servers/spec-packets.js'
import type { Schedule } from '../../../src/simulate/ensemble/fault.js'
import type { Violation } from '../../../src/simulate/ensemble/oracle/violation.js'
import { runSchedule } from '../../../src/simulate/ensemble/run-schedule.js'
import { validateAftermath } from '../../../src/simulate/steered/final-state.js'
import { SteeredEnsemble } from '../../../src/simulate/steered/steered-ensemble.js'
import { sorted } from '../../../src/server/storage/names.js'
import { txnAt } from './disks.js'

/** A server has the first `length` transactions of epoch 1, in its snapshot or in its log. */
type History = readonly [length: number, place: 'snapshot' | 'log']

type Vote = readonly [epoch: number, zxid: bigint]
const compareVotes = (one: Vote, other: Vote): number => one[0] - other[0] || Number(one[1] - other[1])

/** Servers are named by their role in the last election, so that a command keeps its meaning when a program shrinks. */
export type Who = 'leader' | 'first' | 'second' | 'observer'

export type Command =
  /** These servers start, elect a leader or join theirs, and exchange packets: all of them, or for some steps. */
  readonly ['run', readonly Who[], steps?: number] | readonly ['write' | 'crash' | 'giveUp' | 'failDisk', Who]

export interface ServerProgram {
  readonly histories: readonly [History, History, History, History]
  readonly forceSnapshotSync: boolean
  readonly commands: readonly Command[]
}

const dataFolder = '/data/version-2'
export const observer = 4
export const everyone: readonly Who[] = ['leader', 'first', 'second', 'observer']

export class Servers {
  readonly steered: SteeredEnsemble
  private leader: Sid = 1
  /** The servers that have a cause to leave their present role. */
  private readonly mayLeave = new Set<Sid>()
  /** The leader that each server has elected, until that leader's role ends. */
  private readonly leaders = new Map<Sid, Sid>()
  /** The learners that their leader may drop: they were ahead of it (BROADCAST-27), or stalled while its time passed (BROADCAST-62). */
  private readonly droppable = new Set<Sid>()
  private winningVote: Vote = [0, 0n]

  constructor(forceSnapshotSync: boolean) {
    this.steered = new SteeredEnsemble({ servers: 3, observers: 1, forceSnapshotSync })
  }

  async start(histories: readonly History[]): Promise<void> {
    const first = (length: number) =>
      Array.from({ length }, (_, at) => transactionOf(txnAt(makeZxid(1, at + 1))))
    const disks = histories.map(([length, place]) => {
      const saved = place === 'snapshot' ? first(length) : []
      const snapshot = { zxid: saved.at(-1)?.header.zxid ?? 0n, transactions: saved }
      return { acceptedEpoch: 1, currentEpoch: 1, snapshot, log: first(length).slice(saved.length) }
    })
    // What two of the three voters have may be committed.
    const [, committed] = histories
      .slice(0, 3)
      .map(([length]) => length)
      .sort()
    await this.steered.find(disks, first(committed!))
  }

  async take(command: Command): Promise<void> {
    const { steered } = this
    if (command[0] === 'run')
      return this.run(
        command[1].map((who) => this.sidOf(who)),
        command[2],
      )
    const sid = this.sidOf(command[1])
    if (!steered.hasRole(sid)) return
    if (command[0] === 'giveUp')
      for (const [learner, leader] of this.leaders)
        if (leader === sid && learner !== sid && this.isStalled(learner, leader)) this.droppable.add(learner)
    if (command[0] === 'write') await steered.request(sid)
    else if (command[0] !== 'failDisk') await steered[command[0]](sid)
    else if (steered.isWriting(sid)) await steered.failDisk(sid)
  }

  /** Whether the test holds back a learner's packets or its disk. */
  private isStalled(learner: Sid, leader: Sid): boolean {
    const { packets } = this.steered
    const heldPackets = [...packets.waiting(leader, learner), ...packets.waiting(learner, leader)]
    return heldPackets.length > 0 || this.steered.isWriting(learner)
  }

  private sidOf(who: Who): Sid {
    return who === 'observer' ? observer : ((this.leader - 1 + everyone.indexOf(who)) % 3) + 1
  }

  private async run(sids: readonly Sid[], steps = Infinity): Promise<void> {
    const { steered } = this
    for (const sid of sids) if (steered.stateOf(sid) === 'down') await steered.start(sid)
    let elections = 0
    for (let taken = 0; taken < steps && steered.ensemble.violation === undefined; taken++) {
      if (await this.step(sids)) continue
      // A learner that starts over needs a second attempt (BROADCAST-41).
      if (elections++ === 3 || !(await this.elect(sids))) return this.checkServing(sids)
    }
  }

  /** BROADCAST-85: connected servers that have nothing left to do serve, if they are a quorum. */
  private checkServing(sids: readonly Sid[]): void {
    const { steered, leader } = this
    if (sids.filter((sid) => sid !== observer).length < 2) return
    const epochsOf = (sid: Sid) => steered.member(sid).server!.epochs
    // BROADCAST-26 keeps a server with a later epoch out.
    for (const sid of sids.filter((each) => epochsOf(each).accepted <= epochsOf(leader).accepted))
      assert.match(
        steered.stateOf(sid),
        /broadcast$/,
        `BROADCAST-85: server ${sid} is ${steered.stateOf(sid)}`,
      )
  }

  /** BROADCAST-15, BROADCAST-63, BROADCAST-64: a server's vote is its epoch and the end of the history on its disk. */
  private voteOf(sid: Sid): Vote {
    const { epochs, tree } = this.steered.member(sid).server!
    const zxid = tree.lastProcessedZxid
    assert.ok(
      !this.steered.isDurable(sid, zxid + 1n),
      `BROADCAST-63: server ${sid} has not applied its whole log`,
    )
    return [epochs.current, zxid]
  }

  /** Delivers a packet or ends a sync. @returns whether there was one */
  private async step(sids: readonly Sid[]): Promise<boolean> {
    const { steered } = this
    for (const to of sids) {
      const from = steered.sids.find((sid) => {
        const [oldest] = steered.packets.waiting(sid, to)
        // The end of a connection arrives from any server.
        return oldest !== undefined && (sids.includes(sid) || oldest.message === null)
      })
      if (from === undefined && !steered.isWriting(to)) continue
      const hadRole = steered.hasRole(to)
      if (from === undefined) await steered.finishSync(to)
      else await this.deliver(from, to)
      const hasLeft = hadRole && !steered.hasRole(to)
      assert.ok(!hasLeft || this.mayLeave.has(to), `server ${to} has left its role without a cause`)
      return true
    }
    return false
  }

  /** The spec's validators accept a disk error or a closed connection at any time. Here nothing fails unasked, so only these packets end a role. */
  private async deliver(from: Sid, to: Sid): Promise<void> {
    const { message } = this.steered.packets.waiting(from, to)[0]!
    const { disk, server } = this.steered.member(to)
    const snapshot = sorted('snapshot', disk.list(dataFolder)).at(-1)?.zxid ?? 0n
    const isOrphan = !this.leaders.has(to) || (this.leaders.get(to) === from && !this.steered.hasRole(from))
    const isCause =
      message === null
        ? isOrphan || this.droppable.has(to) // BROADCAST-60
        : (message.type === 'LEADERINFO' && message.epoch < server!.epochs.accepted) || // BROADCAST-26
          (message.type === 'TRUNC' && message.zxid < snapshot) // BROADCAST-41
    if (isCause) this.mayLeave.add(to)
    await this.steered.deliver(from, to)
  }

  /** @returns whether some servers have found a leader */
  private async elect(sids: readonly Sid[]): Promise<boolean> {
    const { steered } = this
    const looking = sids.filter((sid) => steered.isLooking(sid))
    const voters = looking.filter((sid) => sid !== observer)
    const isLed = sids.includes(this.leader) && steered.stateOf(this.leader).startsWith('leading')
    if (isLed ? looking.length === 0 : voters.length < 2) return false
    if (!isLed) {
      const [best] = voters.toSorted((a, b) => compareVotes(this.voteOf(b), this.voteOf(a)))
      this.leader = steered.elections.best(voters, voters[0])
      assert.equal(
        this.leader,
        best,
        `BROADCAST-15: server ${this.leader} has a better vote than server ${best}`,
      )
      this.winningVote = this.voteOf(this.leader)
    }
    for (const [sid, leader] of this.leaders) if (!steered.hasRole(leader)) this.leaders.delete(sid)
    const isDiscovering = !isLed || steered.stateOf(this.leader).includes('discovery')
    for (const sid of looking) {
      this.mayLeave.delete(sid)
      this.leaders.set(sid, this.leader)
      if (isDiscovering && compareVotes(this.voteOf(sid), this.winningVote) > 0) this.droppable.add(sid)
      else this.droppable.delete(sid)
    }
    await steered.elect(this.leader, looking)
    return true
  }
}

/** Runs the commands. Then the servers run freely, and must agree, also after a power failure. */
export async function checkProgram({ histories, forceSnapshotSync, commands }: ServerProgram): Promise<void> {
  const servers = new Servers(forceSnapshotSync)
  const { steered } = servers
  await servers.start(histories)
  for (const command of commands) {
    assertNone(steered.ensemble.violation)
    await servers.take(command)
  }
  assertNone(steered.ensemble.violation)
  await validateAftermath(steered)
  assertNone(steered.ensemble.violation)
}

/** Clients with all kinds of requests use the servers during the faults. */
export async function checkSchedule(schedule: Schedule): Promise<void> {
  const { violation, commits } = await runSchedule(schedule)
  assertNone(violation)
  assert.ok(commits > 10, `only ${commits} transactions were committed`)
}

function assertNone(violation: Violation | undefined): void {
  if (violation !== undefined) assert.fail(`${violation.rule}: ${violation.message}`)
}
