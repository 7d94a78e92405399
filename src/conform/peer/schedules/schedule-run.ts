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
import { lastLogged } from '../../../../spec/broadcast/store.js'
import { epochOf, makeZxid } from '../../../../spec/broadcast/zxid.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { nameOfMessage, nameOfPacket } from '../../../simulate/on-servers/spec-packets.js'
import { DeviationError } from '../../suite/oracle/deviation.js'
import { firstVote, joinLeader, dropLeader } from '../electing.js'
import { LeaderConnection } from '../leader-connection.js'
import { LearnerConnection } from '../learner-connection.js'
import { ownVote, expectVote, visibleWrites, writesCode } from '../served.js'
import { initLimit, type Stage, syncLimit } from '../stage.js'
import type { Vote } from '../scripted-voter.js'
import { measureStalls } from '../../suite/measure-stalls.js'
import { holdsWithin } from '../../suite/wait-until.js'
import { acceptEpoch, finishSynchronization, joinEpoch, logProposals, sendDiff } from '../synchronizing.js'
import { nameOfWrite } from '../transactions.js'
import { DiskTracker, type DiskHistory, historyOf } from './disk-tracker.js'
import { expectFromLeader, expectFromLearner } from './expected-packets.js'
import { isSameHistory } from './same-history.js'
import { sendAsLeader, sendAsLearner, writeOf } from './sent-packets.js'
import { testedOf } from './initial-disks.js'
import { mayGiveUp, type ScheduledEnsemble } from './schedule.js'
import { ruleOfPacket, ruleOfSent, ruleOfVote } from './known-deviations.js'
import type { ScheduleTurn } from './turn.js'
import { placesIn } from '../../suite/oracle/failure-code.js'

/** Time to wait for a packet that must not come, in milliseconds. */
const silenceMs = 15
/** The same if a server with a known mistake would send one. */
const longSilenceMs = 400

/** Events that a server causes itself. */
const ownEvents: readonly string[] = ['WRITE', 'LOG', 'SYNCHRONIZED']

export class ScheduleRun {
  /** The scripted members' connections with the server, by their sids. */
  private readonly links = new Map<number, LearnerConnection | LeaderConnection>()
  private readonly disk = new DiskTracker()
  /** Set when the server's history differs from the model's in a permitted way, which ends the comparison. */
  private hasDiverged = false
  /** The length of the schedule's prefix that has been run. */
  choices = 0
  /** Why a deviation does not count. */
  excuse: string | undefined
  /** The connections of the server's current role on which the suite was silent for longer than {@link maxDelay}. */
  private readonly neglected = new Set<LearnerConnection | LeaderConnection>()
  /** When the suite last sent its votes, by `performance.now()`. */
  private electedAt = Infinity

  constructor(private readonly stage: Stage) {}

  /** The shortest of the server's timeouts, in milliseconds. */
  private get maxDelay(): number {
    return syncLimit * this.stage.tickTime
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
    await this.stage.pause(silenceMs)
    if (divergences.some(({ reaction }) => reaction !== undefined && reaction.sends.length > 0))
      await holdsWithin(() => this.hasUnread, longSilenceMs)
    // A delay that shows on one connection can have ended another.
    for (const link of this.links.values())
      if (performance.now() - link.lastSent > this.maxDelay) this.neglected.add(link)
    for (const [sid, { unread, isEnded }] of this.links) {
      if (unread !== undefined) {
        const name = nameOfMessage(unread)
        const known = ruleOfSent(divergences, sid, name)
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
      case 'CLIENT':
        stage.transcript.note(turn.describe())
        return stage.requestSession(() => this.hasUnread)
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
    const vote = { leader: BigInt(leader), zxid: BigInt(zxid), peerEpoch: BigInt(epoch), round: own.round }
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

  private async expectPackets({ rules, sends, servers }: ScheduleTurn): Promise<void> {
    const [rule = 'BROADCAST-67'] = rules
    for (const sid of new Set(sends.map(({ to }) => to))) {
      const link = this.links.get(sid)
      const packets = sends.filter(({ to }) => to === sid).map(({ packet }) => packet)
      if (link instanceof LearnerConnection)
        await expectFromLearner(link, rule, packets as readonly LearnerPacket[])
      else if (link instanceof LeaderConnection)
        await expectFromLeader(link, rule, packets as readonly LeaderPacket[], servers[sid - 1]!)
    }
  }

  /** The server closes the connection sooner than it would leave a silent leader. */
  private async expectRefusal({ event, rules }: ScheduleTurn): Promise<void> {
    const packet = event as Packet & { readonly from: number }
    const link = this.links.get(packet.from)!
    const limit = (initLimit * this.stage.tickTime) / 2
    if (await link.endsWithin(limit)) return
    throw new DeviationError(
      rules[0]!,
      `not-refused ${packet.type}`,
      `the connection stays open after ${nameOfPacket(packet)}`,
      ['it is closed'],
    )
  }

  private async expectClosedConnections({ closes, event, rules }: ScheduleTurn): Promise<void> {
    const cause = 'from' in event ? nameOfPacket(event as Packet) : event.type
    for (const sid of closes) {
      await this.links
        .get(sid)
        ?.expectClosed(rules[0] ?? 'BROADCAST-67', `after ${cause}`, `stays-open ${event.type}`)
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

/** Gives the server under test its initial disk: scripted leaders of earlier epochs replicate it. */
async function installDisk(stage: Stage, disk: Disk): Promise<void> {
  const { acceptedEpoch, currentEpoch, snapshot, log } = disk
  if (acceptedEpoch === 0) return
  stage.transcript.note('leaders of earlier epochs write its disk')
  const epochs = [...new Set([...log.map(({ zxid }) => epochOf(zxid)), currentEpoch])]
  for (const [at, epoch] of epochs.entries())
    await replicate(stage, epoch, {
      snapshot: at === 0 ? snapshot : { zxid: 0, txns: [] },
      log: log.filter(({ zxid }) => epochOf(zxid) === epoch),
    })
  if (acceptedEpoch > currentEpoch) {
    const learner = await joinEpoch(stage, acceptedEpoch)
    dropLeader(stage, learner)
  }
  await stage.kill()
  await stage.start()
  await expectVote(stage, 'BROADCAST-12', currentEpoch, BigInt(lastLogged(disk)))
}

/** A leader sends a snapshot, if there is one, and proposals, which the server logs. Then the connection is lost. */
async function replicate(
  stage: Stage,
  epoch: number,
  { snapshot, log }: Pick<Disk, 'snapshot' | 'log'>,
): Promise<void> {
  const transactionsOf = (txns: readonly Txn[]) => txns.map(writeOf)
  const learner = await joinLeader(stage)
  const { lastZxid } = await acceptEpoch(learner, epoch)
  if (snapshot.txns.length === 0) sendDiff(learner, [], lastZxid)
  else learner.sendSnapshot(BigInt(snapshot.zxid), transactionsOf(snapshot.txns))
  await finishSynchronization(learner, epoch)
  await logProposals(learner, transactionsOf(log))
  dropLeader(stage, learner)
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
