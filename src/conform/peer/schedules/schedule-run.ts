/**
 * Replays one generated schedule on a real server for `run-schedules.ts`, with the spec's model as the test oracle. The server gets the
 * model's packets, clients and crashes, and must send the same packets and votes. A `Turn` is one event with its expected reaction.
 *
 * `stage` has the server's process and the scripted members around it. `divergences` are the reactions of servers with known
 * bugs: one that matches names the violated rule.
 */
import type {
  Disk,
  LeaderPacket,
  LearnerPacket,
  Packet,
  Txn,
} from '../../../../spec/broadcast/broadcast-types.js'
import { makeZxid } from '../../../../spec/broadcast/zxid.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { nameOfMessage, nameOfPacket } from '../../../simulate/on-servers/spec-packets.js'
import { DeviationError } from '../../suite/oracle/deviation.js'
import { firstVote, joinLeader } from '../electing.js'
import { LeaderConnection } from '../leader-connection.js'
import { LearnerConnection } from '../learner-connection.js'
import { ownVote, visibleWrites, writesCode } from '../served.js'
import { initLimit, type Stage } from '../stage.js'
import type { Vote } from '../scripted-voter.js'
import { measureStalls } from '../../suite/measure-stalls.js'
import { holdsWithin } from '../../suite/wait-until.js'
import { nameOfWrite } from '../transactions.js'
import { DiskTracker, type DiskHistory, historyOf } from './disk-tracker.js'
import { expectFromLeader, expectFromLearner, expectSlowPackets } from './expected-packets.js'
import { isSameHistory } from './same-history.js'
import { sendAsLeader, sendAsLearner } from './sent-packets.js'
import { testedOf } from './initial-disks.js'
import { installDisk } from './install-disk.js'
import { mayGiveUp, type ScheduledEnsemble } from './schedule.js'
import { ruleOfPacket, ruleOfSent, ruleOfVote } from './known-deviations.js'
import type { ScheduleTurn } from './turn.js'
import { ChangeChecks, expectNoForbiddenAck, isForbidden } from './variant/change-checks.js'
import { placesIn } from '../../suite/oracle/failure-code.js'

/** Time to wait for a packet that must not come, in milliseconds. */
const silenceMs = 15
/** The same if a server with a known mistake would send one. */
const longSilenceMs = 400
/** The same after a step that a variant has changed. */
const changedSilenceMs = 80

/** Events that a server causes itself. */
const ownEvents: readonly string[] = ['WRITE', 'LOG', 'SYNCHRONIZED']

export class ScheduleRun {
  /** The scripted members' connections with the server, by their sids. */
  private readonly links = new Map<number, LearnerConnection | LeaderConnection>()
  private readonly disk = new DiskTracker()
  readonly changes = new ChangeChecks()
  /** Set when the server's history differs from the model's in a permitted way, which ends the comparison. */
  private hasDiverged = false
  /** The length of the schedule's prefix that has been run. */
  choices = 0
  /** Why a deviation does not count. */
  excuse: string | undefined
  /** The connections of the server's current role on which the suite was silent, or owed an ACK, for longer than {@link maxDelay}. */
  private readonly neglected = new Set<LearnerConnection | LeaderConnection>()
  /** When the suite last sent its votes, by `performance.now()`. */
  private electedAt = Infinity

  constructor(private readonly stage: Stage) {}

  /** The shortest of the server's timeouts, in milliseconds. */
  private get maxDelay(): number {
    return this.stage.syncLimit * this.stage.tickTime
  }

  /** Milliseconds in which the server must close a connection, so that its own timeout can't be the reason. */
  private get maxRefusalTime(): number {
    return (initLimit * this.stage.tickTime) / 2
  }

  /** Throws {@link DeviationError} if the server deviates from the spec's. */
  async run(ensemble: ScheduledEnsemble): Promise<void> {
    try {
      await this.runTurns(ensemble)
    } catch (error) {
      // The suite's own slowness can excuse a closed connection, but never an exit of the process.
      if (!this.stage.isRunning) this.excuse = undefined
      else if ([...this.neglected].some(({ isEnded }) => isEnded))
        this.excuse = 'the machine was too slow for a verdict'
      throw error
    }
  }

  private async runTurns(ensemble: ScheduledEnsemble): Promise<void> {
    const { turns } = ensemble
    const { servers, history, down } = ensemble.initial
    if (history !== undefined) await installDisk(this.stage, history.disks[testedOf(servers) - 1]!)
    if (down.includes(this.stage.sid)) await this.stage.kill()
    for (const [at, turn] of turns.entries()) {
      this.choices = turn.choices
      const previous = turns[at - 1]
      if (!ownEvents.includes(turn.event.type))
        await this.unlessExited(previous, () => this.expectNothingMore(previous))
      await this.unlessExited(turn, async () => {
        await this.take(turn)
        await this.expect(turn)
      })
      if (this.hasDiverged) return
    }
    const last = turns.at(-1)
    await this.unlessExited(last, () => this.expectNothingMore(last))
    if (last?.event.type === 'START') await this.expectAcceptedEpoch(last.after.peer.disk)
    if (ensemble.isRead) await expectReads(this.stage, this.links, ensemble)
  }

  /** If the server's process exits over a turn, that is the deviation, and not the missing packets. */
  private async unlessExited(turn: ScheduleTurn | undefined, run: () => Promise<void>): Promise<void> {
    try {
      await run()
    } catch (error) {
      if (!(error instanceof DeviationError) || turn === undefined || turn.event.type === 'START') throw error
      // A process that exits closes its connections first.
      if (!(await holdsWithin(() => !this.stage.isRunning, 500))) throw error
      // This rule lets the server exit at such a packet.
      if (turn.isRefused && turn.rules.includes('BROADCAST-55')) return
      throw new DeviationError(turn.rules[0]!, 'exits', 'its process exits', [
        'it continues, or looks for a leader again',
      ])
    }
  }

  /** The server sends its accepted epoch to a new leader. */
  private async expectAcceptedEpoch(disk: Disk): Promise<void> {
    const { acceptedEpoch } = await (await joinLeader(this.stage)).next('BROADCAST-20', 'FOLLOWERINFO')
    if (this.disk.acceptedEpochs(disk).includes(acceptedEpoch)) return
    this.stage.deviates(
      'BROADCAST-24',
      'accepted-epoch-lost',
      `after a crash its accepted epoch is ${acceptedEpoch}`,
      [`${disk.acceptedEpoch}`],
    )
  }

  /** After a turn no other packet arrives, and no connection is closed. */
  private async expectNothingMore(turn: ScheduleTurn | undefined): Promise<void> {
    const divergences = turn?.divergences ?? []
    const differences = turn?.differences ?? []
    await this.stage.pause(differences.length > 0 ? changedSilenceMs : silenceMs)
    if (
      divergences.some(({ reaction }) => reaction !== undefined && reaction.sends.length > 0) ||
      this.changes.forbidsFirst(differences)
    )
      await holdsWithin(() => this.hasUnread, longSilenceMs)
    for (const link of this.links.values())
      if (link instanceof LeaderConnection) await expectSlowPackets(link)
    // A delay that shows on one connection can have ended another.
    for (const link of this.links.values())
      if (performance.now() - link.waitingSince > this.maxDelay) this.neglected.add(link)
    for (const [sid, { unread, isEnded }] of this.links) {
      if (unread !== undefined) {
        const name = nameOfMessage(unread)
        // A server that lacks a variant's change must not be waived for a known bug that looks the same.
        const known = isForbidden(differences, sid, name) ? undefined : ruleOfSent(divergences, sid, name)
        // A delay can't cause such a packet.
        if (known !== undefined) this.neglected.clear()
        const rule = known ?? ruleOfPacket[unread.type] ?? 'BROADCAST-67'
        throw new DeviationError(rule, `not-silent ${unread.type}`, `server ${sid} gets ${name}`, [
          'no packet is due',
        ])
      }
      if (isEnded && !(turn !== undefined && mayGiveUp(turn.after)))
        throw new DeviationError(
          turn?.rules[0] ?? 'BROADCAST-67',
          'closed',
          `the connection with ${sid} is closed`,
          ['it stays open'],
        )
    }
    if (turn === undefined) return
    expectNoForbiddenAck(turn, this.links)
    this.changes.pass(turn)
  }

  private get hasUnread(): boolean {
    return [...this.links.values()].some(({ unread }) => unread !== undefined)
  }

  /** Applies to the server what happens to the spec's server. */
  private async take(turn: ScheduleTurn): Promise<void> {
    const { stage } = this
    const { event, after, before } = turn
    if (after.life === 'looking' && before.life !== 'looking') stage.mark()
    switch (event.type) {
      case 'CRASH':
        this.links.clear()
        return stage.kill()
      case 'START':
        return stage.start()
      case 'ELECTED':
        return this.elect(turn, event.leader)
      case 'GIVE_UP':
        stage.transcript.note(turn.describe())
        return this.closeAll()
      case 'CLOSED':
        stage.transcript.note(turn.describe())
        this.links.get(event.from)?.close()
        this.links.delete(event.from)
        return
      case 'CLIENT': {
        stage.transcript.note(turn.describe())
        // A variant's server may queue a request without sending anything.
        const until = turn.sends.length === 0 ? performance.now() + longSilenceMs : Infinity
        return stage.requestSession(() => this.hasUnread || performance.now() > until)
      }
      case 'FOLLOWERINFO':
        // A server that does not lead refuses the connection.
        if (before.life !== 'leading') return
        this.links.set(event.from, await this.follow(event.from, event.acceptedEpoch, before))
        return
      default:
        return this.send(event as Packet & { readonly from: number })
    }
  }

  private async follow(
    sid: number,
    acceptedEpoch: number,
    leader: ScheduleTurn['before'],
  ): Promise<LeaderConnection> {
    const { voter } = this.stage.first
    const votes = voter.newVotes.length
    const needsQuorum = leader.life === 'leading' && leader.state !== 'broadcast'
    const waited = needsQuorum ? performance.now() - this.electedAt : 0
    const stopMeasuring = measureStalls()
    try {
      return await this.stage.other(sid).follow('ELECTION-47', { acceptedEpoch })
    } catch (error) {
      // The time in which the server refuses the learner is no delay of the suite.
      const hasCause = waited + stopMeasuring() > this.maxDelay || mayGiveUp(leader)
      if (hasCause && voter.newVotes.length > votes)
        this.excuse = 'the elected server gave up before it accepted a learner'
      throw error
    } finally {
      stopMeasuring()
    }
  }

  private send(packet: Packet & { readonly from: number }): void {
    this.disk.received(packet)
    // Events of the server itself have no sender.
    const link = this.links.get(packet.from)
    if (link instanceof LearnerConnection) sendAsLeader(link, packet as LeaderPacket)
    if (link instanceof LeaderConnection) sendAsLearner(link, packet as LearnerPacket)
  }

  private closeAll(): void {
    for (const link of this.links.values()) link.close()
    this.links.clear()
  }

  private async elect({ world, views, describe }: ScheduleTurn, leader: number): Promise<void> {
    const { stage } = this
    stage.transcript.note(describe())
    const own = await firstVote(stage)
    const { epoch, zxid } = views[leader - 1]!
    const peerEpoch = BigInt(epoch)
    // If the server has a greater zxid for the same history, it would prefer its own vote to the model's.
    const isOwnHistory = own.peerEpoch === peerEpoch && isSameHistory(own.zxid, BigInt(zxid))
    const vote = {
      leader: BigInt(leader),
      zxid: isOwnHistory ? own.zxid : BigInt(zxid),
      peerEpoch,
      round: own.round,
    }
    this.electedAt = performance.now()
    for (const { sid, voter } of stage.others) {
      const state = stateOf(sid, leader, world)
      if (state !== undefined) await voter.sendVote({ ...vote, state })
    }
    if (leader === this.stage.sid) return
    this.links.set(leader, await stage.other(leader).learner('ELECTION-46'))
  }

  /** Expects the server to do what the spec's server does in a turn. */
  private async expect(turn: ScheduleTurn): Promise<void> {
    this.disk.advance(turn)
    await this.expectPackets(turn)
    if (turn.isRefused) await this.expectRefusal(turn)
    await this.expectClosedConnections(turn)
    if (turn.after.life !== 'looking' || turn.before.life === 'looking') return
    await this.expectVote(turn)
    this.neglected.clear()
  }

  private async expectPackets(turn: ScheduleTurn): Promise<void> {
    const { rules, sends, servers } = turn
    const [rule = 'BROADCAST-67'] = rules
    for (const sid of new Set(sends.map(({ to }) => to))) {
      const link = this.links.get(sid)
      const packets = sends.filter(({ to }) => to === sid).map(({ packet }) => packet)
      if (link instanceof LearnerConnection)
        await expectFromLearner(link, rule, packets as readonly LearnerPacket[])
      else if (link instanceof LeaderConnection)
        await expectFromLeader(
          link,
          rule,
          packets as readonly LeaderPacket[],
          servers[sid - 1]!,
          this.changes.chooseComparison(turn, sid),
        )
    }
  }

  private async expectRefusal({ event, rules }: ScheduleTurn): Promise<void> {
    const packet = event as Packet & { readonly from: number }
    const link = this.links.get(packet.from)!
    if (await link.endsWithin(this.maxRefusalTime)) return
    throw new DeviationError(
      rules[0]!,
      `not-refused ${packet.type}`,
      `the connection stays open after ${nameOfPacket(packet)}`,
      ['it is closed'],
    )
  }

  private async expectClosedConnections(turn: ScheduleTurn): Promise<void> {
    const { closes, event, rules } = turn
    const cause = 'from' in event ? nameOfPacket(event as Packet) : event.type
    for (const sid of closes) {
      // If the unchanged spec keeps the connection, a server's own timeout must not pass for the change.
      const isChange = turn.differences.some(({ reaction }) => !reaction.closes.includes(sid))
      const within = isChange ? this.maxRefusalTime : undefined
      await this.links
        .get(sid)
        ?.expectClosed(rules[0] ?? 'BROADCAST-67', `after ${cause}`, `stays-open ${event.type}`, within)
      this.links.delete(sid)
    }
  }

  /** The server is looking for a leader again. Its vote contains the history of the spec's server, or another one that is allowed. */
  private async expectVote(turn: ScheduleTurn): Promise<void> {
    this.closeAll()
    const { stage, disk } = this
    const { peer } = turn.after
    const expected = historyOf(peer.disk.currentEpoch, peer.database.lastProcessed)
    const text = `LOOKING, with epoch ${expected.peerEpoch} and ${formatHex(expected.zxid)}`
    // A leader without a quorum steps down at any time.
    const hasEnded = () => stage.first.voter.newVotes.length > 0 || !stage.isRunning
    await holdsWithin(hasEnded, initLimit * stage.tickTime)
    const vote = await ownVote(this.stage, 'ELECTION-24', text)
    const isClaimed = ({ peerEpoch, zxid }: DiskHistory) =>
      vote.peerEpoch === peerEpoch && isSameHistory(vote.zxid, zxid)
    if (isClaimed(expected)) return

    const known = ruleOfVote(turn.divergences, vote)
    const isAhead = disk.earlyLogs(turn).some(isClaimed)
    this.hasDiverged = isAhead || disk.leftByCrash(turn).some(isClaimed)
    if (!this.hasDiverged)
      stage.deviates(
        known ?? disk.brokenRule(vote, expected),
        `wrong-claim ${placesIn([expected.zxid], [vote.zxid])}`,
        vote,
        [text],
      )
    if (isAhead) await this.expectLogged(known ?? ruleOfLeaving(turn), vote.zxid)
  }

  /** If the server's vote contains more than the spec's, that must be on its disk and survive a crash. */
  private async expectLogged(rule: string, zxid: bigint): Promise<void> {
    await this.stage.kill()
    await this.stage.start()
    const text = `LOOKING, with ${formatHex(zxid)}, as before`
    const vote = await ownVote(this.stage, 'ELECTION-24', text)
    if (vote.zxid < zxid) this.stage.deviates(rule, 'claim-not-logged', vote, [text])
  }
}

/** The rule about a learner's history after it leaves its leader. */
const ruleOfLeaving = ({ before }: ScheduleTurn): string =>
  before.life === 'following' && before.state.startsWith('synchronization') ? 'BROADCAST-64' : 'BROADCAST-63'

/** The state in a member's vote for a leader; undefined if it sends none. */
function stateOf(sid: number, leader: number, world: ScheduleTurn['world']): Vote['state'] | undefined {
  if (world?.do === 'elect') return world.quorum.includes(sid) ? 'LOOKING' : undefined
  return sid === leader ? 'LEADING' : 'FOLLOWING'
}

/** At the end of a schedule, clients must read the writes of the spec's server. */
async function expectReads(
  stage: Stage,
  links: ReadonlyMap<number, LearnerConnection | LeaderConnection>,
  ensemble: ScheduledEnsemble,
): Promise<void> {
  const server = ensemble.turns.at(-1)?.after
  const link = server?.life === 'following' ? links.get(server.peer.leader) : undefined
  if (server?.life !== 'following' || !(link instanceof LearnerConnection)) return
  const { database, epoch } = server.peer
  // The client's session is the leader's next transaction.
  link.answerSessions(BigInt(Math.max(database.lastProcessed, makeZxid(epoch, 0))))
  const own = new Set(ensemble.turns.flatMap(proposedBy).map(nameOf))
  const isOthers = (name: string): boolean => !own.has(name)
  const wanted = database.txns.map(nameOf).filter(isOthers).toSorted()
  const found = (await visibleWrites(stage)).filter(isOthers)
  if (found.join() === wanted.join()) return
  const [known] = ensemble.mistakesShownBy('read', ensemble.taken.length)
  stage.deviates(known?.rule ?? 'BROADCAST-74', writesCode(wanted, found), `clients see ${listed(found)}`, [
    listed(wanted),
  ])
}

/**
 * The server's own proposals are the sessions that the suite requested. They create no znode, unless another leader repeats them.
 */
const proposedBy = ({ before, after }: ScheduleTurn): readonly Txn[] =>
  before.life === 'leading' && after.life === 'leading' ? after.peer.outstanding.map(({ txn }) => txn) : []

const nameOf = ({ zxid }: Txn): string => nameOfWrite(BigInt(zxid))
const listed = (names: readonly string[]): string => names.join(', ') || 'nothing'
