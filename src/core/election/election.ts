/**
 * This class runs fast leader election for one server, without I/O (ELECTION-11 to ELECTION-64). `step` handles one input,
 * and returns effects for the caller to execute. `election-machine.ts` defines the states, and `voting.ts` the guards and
 * actions.
 *
 * A server that looks for a leader is `collecting` until a quorum shares its vote. It is then `settling`, which means that it
 * waits briefly for a better vote. The machine passes through `counting` and `decided` without stopping. The compiled machine
 * represents each state as a number.
 */
import { compile } from '../machine/compile.js'
import type { ElectionEvent } from './election-event.js'
import { electionMachine } from './election-machine.js'
import type { ElectionOptions } from './election-options.js'
import type { ElectionEffect, ElectionInput } from './election-steps.js'
import { type RepetitionIntervals, ElectionTimes, finalizeWaitMs } from './election-times.js'
import type { OwnHistory, Vote } from './vote.js'
import { VoterState } from './voting.js'

const machine = compile(electionMachine)
const collecting = machine.stateOf('looking.collecting')
const settling = machine.stateOf('looking.settling')
const leading = machine.stateOf('leading')

export class Election {
  private stateNumber = machine.initial
  private readonly times: ElectionTimes
  private readonly voting: VoterState
  /**
   * The time of the last failed attempt to connect to each server, by sid. A notification from that server removes the entry
   * (ELECTION-49).
   */
  private readonly unreachableAt = new Map<bigint, number>()
  /** The effects of the current step. */
  private effects: ElectionEffect[] = []

  constructor(options: ElectionOptions, intervals?: RepetitionIntervals) {
    this.times = new ElectionTimes(intervals)
    this.voting = new VoterState(
      options,
      (to, notification) => void this.effects.push({ type: 'SEND', to, notification }),
      this.times,
    )
  }

  /** The path of the election's current state, such as `looking.settling`. */
  get state(): string {
    return machine.stateName(this.stateNumber)
  }

  /** This server's current vote while it looks for a leader, and afterwards its vote for the elected leader. */
  get vote(): Vote | undefined {
    return this.voting.vote
  }

  /** The data with which this server began its round. */
  get history(): OwnHistory {
    return this.voting.history
  }

  get round(): bigint {
    return this.voting.round
  }

  /** Switches to a new configuration. From the next input on, notifications carry its text, and its voters are counted. */
  update(options: ElectionOptions): void {
    this.voting.options = options
  }

  /** @param now milliseconds of a monotonic clock */
  step(input: ElectionInput, now: number): readonly ElectionEffect[] {
    this.effects = []
    this.times.now = now
    switch (input.type) {
      // The server has no leader, and begins a round.
      case 'LOOK':
        this.transition(input)
        this.settleEarly()
        break
      case 'HEARD':
        this.hear(input)
        break
      case 'UNREACHABLE':
        this.unreachableAt.set(input.sid, now)
        this.settleEarly()
        break
      // The elected leader has synchronized a quorum, so it no longer matters who voted for it.
      case 'ESTABLISHED':
        this.voting.supporters.clear()
        this.transition(input)
        break
      // In a reconfiguration, the outgoing leader has named its successor. This server adopts it without counting votes.
      case 'NAMED':
        this.transition(input)
        break
      case 'RESTART':
        this.restart(input.history)
        break
      case 'TICK':
        this.tick()
    }
    return this.effects
  }

  private hear({ from, notification, candidate }: Extract<ElectionInput, { type: 'HEARD' }>): void {
    const { voting } = this
    const { state, leader, zxid, peerEpoch, round } = notification
    // ELECTION-62: only a notification from a voter restarts the timer for resending this server's vote.
    if (voting.options.voters.has(from)) this.times.postponeResend()
    this.unreachableAt.delete(from)
    this.transition({
      type: 'NOTIFICATION',
      heard: { from, state, vote: { leader, zxid, peerEpoch }, round, candidate },
    })
    if (state === 'LOOKING' && round === this.round) voting.voted.add(from)
    this.settleEarly()
    // A sender that is still looking, and votes for a server other than this one, no longer supports this server as the leader.
    if (state === 'LOOKING' && round >= this.round && leader !== voting.options.sid) this.loseSupporter(from)
  }

  /** Begins a new round after the voters have changed. */
  private restart(history = this.voting.history): void {
    if (!this.state.startsWith('looking')) return
    this.transition({ type: 'RECONFIGURED', history })
    this.settleEarly()
  }

  private tick(): void {
    const { times } = this
    if (this.stateNumber === settling && times.isWaitOver) this.transition({ type: 'SETTLE' })
    if (this.stateNumber !== collecting || !times.isResendDue) return
    times.lengthenInterval()
    this.effects.push({ type: 'CONNECT_ALL' })
    this.transition({ type: 'RESEND' })
  }

  /**
   * Sends an event to the election's state machine. It emits the effect STEPPED, and also DECIDED if the event has decided
   * the leader.
   */
  private transition(event: ElectionEvent): void {
    const { voting, stateNumber: before } = this
    voting.hasJustDecided = false
    this.stateNumber = machine.step(before, voting, event)
    const { state: after, vote, round } = this
    this.effects.push({ type: 'STEPPED', event, before: machine.stateName(before), after, vote, round })
    if (voting.hasJustDecided) this.effects.push({ type: 'DECIDED', leader: vote!.leader })
  }

  /**
   * ELECTION-49: skips the wait for a better vote if every voter has either voted or has just been found unreachable. An
   * older failure to connect doesn't count, because that server may be running again. An empty server waits, because the
   * votes that it has may be repetitions from the ensemble's first election.
   */
  private settleEarly(): void {
    const { options, voted } = this.voting
    if (this.stateNumber !== settling || options.isObserver || this.history.origin === 'empty') return
    for (const voter of options.voters) {
      if (voter === options.sid || voted.has(voter)) continue
      const failedAt = this.unreachableAt.get(voter)
      const mayStillVote = failedAt === undefined || this.times.now - failedAt >= finalizeWaitMs
      if (mayStillVote) return
    }
    this.transition({ type: 'SETTLE' })
  }

  /**
   * Handles a voter that switches to another candidate after this server has won, but before its epoch is established. If the
   * remaining supporters are not a quorum, DESERTED tells the server to stop leading. Otherwise it would wait `initLimit`
   * ticks for followers that never connect.
   */
  private loseSupporter(sid: bigint): void {
    const { supporters, options } = this.voting
    if (this.stateNumber !== leading || !supporters.delete(sid)) return
    if (!options.isQuorum(supporters)) this.effects.push({ type: 'DESERTED' })
  }
}
