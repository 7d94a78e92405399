/**
 * Maps each step of a model checker's counterexample (a "scenario") to an action on real server processes, for `run-scenario.ts`. Proxies hold
 * each packet until a step delivers it. Disk writes can't be observed, only the packets that follow them. A `Match` reports whether the
 * servers did the `same` as the model, something else (`other`), or couldn't take the step (`none`).
 *
 * A server's `name` is its number in the scenario.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Txn } from '../../../spec/broadcast/broadcast-types.js'
import type { Notification } from '../../../spec/election/election-types.js'
import type { ChangingStep } from '../../../spec/reconfiguration/own-elections.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import {
  type ExpectedPacket,
  kindOf,
  type Match,
  none,
  other,
  same,
} from '../../simulate/on-servers/follow-action.js'
import type { BrokenRule, LedServers } from '../../simulate/on-servers/follow-path.js'
import { isLate, type WalkedStep, type EnvironmentAction } from '../../simulate/on-servers/walked-path.js'
import type { Departure } from '../io/peer-proxies.js'
import type { ProxiedEnsemble } from '../io/proxied-ensemble.js'
import { PacketType, type QuorumPacket } from '../../core/wire/peer/quorum-packet.js'
import { holdsWithin } from '../suite/wait-until.js'
import { checkFinalState } from './final-state.js'
import { Elections } from './elections.js'
import { HeldPackets } from './held-packets.js'
import { checkLastMembers, MemberChanges } from './member-changes.js'
import type { Election } from './settled-elections.js'
import { type SharedHistory, describePacket } from './shared-zxids.js'
import type { ScenarioWriters } from './writers.js'
import { crashAround, electWithout, serversWithLastWrite } from './too-few-disks.js'

/** Time for a server to finish its own steps before it is killed, in milliseconds. */
const settlingTime = 500
/** Time limit for packets that a server sends at once, in milliseconds. */
const packetWaitMs = 200
/** Time limit for the reply to a committed write, in milliseconds. */
const replyLimitMs = 3000
const startLimitMs = 30_000

/** A server's role as far as it is known: the leader that it follows, or itself. */
type Role = 'down' | 'looking' | number

/** A scenario whose members change begins with an ensemble that serves. */
type Action = EnvironmentAction | ChangingStep['action'] | { readonly do: 'begin'; readonly leader: number }

export class RealServers implements LedServers {
  private found: BrokenRule | undefined
  /** Set in scenarios whose members change. */
  private changes: MemberChanges | undefined
  /** The violation if a learner has left its leader without a valid reason. */
  private left: BrokenRule | undefined
  private readonly packets: HeldPackets
  private readonly elections: Elections
  private readonly roles: Role[]
  /**
   * An ACKEPOCH, to which the leader replies with the learner's synchronization. If the scenario has a commit before that, both must be
   * delivered together.
   */
  private deferredDelivery: (() => void) | undefined

  constructor(
    private readonly ensemble: ProxiedEnsemble,
    private readonly writers: ScenarioWriters,
    past: SharedHistory,
    /** The results of elections that the scenario has message by message. */
    private readonly settled: ReadonlyMap<WalkedStep, Election>,
  ) {
    this.packets = new HeldPackets(ensemble, past, writers)
    this.elections = new Elections(ensemble, this.packets)
    this.roles = ensemble.names.map(() => 'looking')
    ensemble.quorum.onLeaving = (departure) => this.validateLeaving(departure)
  }

  get broken(): BrokenRule | undefined {
    return (this.found ??= this.changes?.validatePackets())
  }

  get acknowledged(): number {
    return this.writers.acknowledged.length
  }

  get states(): Readonly<Record<string, string>> {
    const words = (name: number) => {
      const role = this.roleOf(name)
      return typeof role === 'string' ? role : role === name ? 'leading' : `following ${role}`
    }
    return Object.fromEntries([
      ...this.ensemble.names.map((name) => [`server ${name}`, words(name)]),
      ...this.writers.numbers.flatMap((write) => {
        const state = this.writers.stateOf(write)
        return state === undefined ? [] : [[`client of write ${write}`, state]]
      }),
    ])
  }

  /** Ends the scenario: releases all held packets, lets the servers run freely, and checks their final state. */
  async letGo(last: WalkedStep): Promise<void> {
    this.deliverDeferred()
    if (this.changes !== undefined) {
      await sleep(settlingTime)
      this.found = this.broken ?? (await this.changes.validateActive()) ?? (await this.checkMembers(last))
      return
    }
    const holders = serversWithLastWrite(last)
    const stopWatching = () => (this.ensemble.quorum.onLeaving = () => {})
    if (holders.length > 0) {
      stopWatching()
      await crashAround(this.ensemble, this.writers, holders)
    }
    await this.packets.release()
    this.elections.release()
    await sleep(settlingTime)
    stopWatching()
    if (holders.length > 0) this.found = await electWithout(this.ensemble, holders)
    this.found ??= (await checkFinalState(this.ensemble, this.writers)) ?? this.left
  }

  private async checkMembers({ after }: WalkedStep): Promise<BrokenRule | undefined> {
    const { ensemble } = this
    // A pending configuration may need any of them.
    for (const name of ensemble.names)
      if (!ensemble.server(name).isRunning) await restart(ensemble, name, after.locals[name - 1]!)
    await this.packets.release()
    this.elections.release()
    return checkLastMembers(ensemble, this.writers)
  }

  async deliver(from: number, to: number, packet: ExpectedPacket, step: WalkedStep): Promise<Match> {
    const wanted = nameOf(packet, step)
    // Another kind of synchronization may replace the expected one.
    const isHere = (all: readonly string[]) =>
      all.includes(wanted) || [wanted, all[0] ?? ''].every((name) => kindOf(name) === 'synchronization')
    const names = await this.packets.until(from, to, isHere)
    const place = names.indexOf(wanted)
    const [first] = names
    if (first === undefined) return none(`no packet from server ${from} to server ${to} is pending`)
    if (place === -1) {
      if (kindOf(first) !== kindOf(wanted)) return none(`server ${from} has sent ${names.join(', ')}`)
      this.packets.pass(from, to)
      return other(`the packet is ${first}`)
    }
    const pass = () => {
      for (let passed = 0; passed <= place; passed++) this.packets.pass(from, to)
    }
    const leader = [step.before, step.after].map(({ locals }) => locals[to - 1]!) as [Server, Server]
    if (packet?.type === 'ACKEPOCH' && isLate(...leader)) this.deferredDelivery = pass
    else {
      pass()
      this.deliverDeferred()
    }
    if (packet === null && this.roles[to - 1] === from) this.roles[to - 1] = 'looking'
    const missingReply = await this.findUnanswered(step)
    if (missingReply !== undefined) return other(missingReply)
    return place === 0 ? same : other(`it receives ${names.slice(0, place).join(', ')} first`)
  }

  tell(_from: number, _to: number, _told: Notification, step: WalkedStep): Promise<Match> {
    return this.settle(step)
  }

  waitOver(_: number, step: WalkedStep): Promise<Match> {
    return this.settle(step)
  }

  /** A whole election is applied at the step that ends it. The leader's own steps count as applied. */
  private async settle(step: WalkedStep): Promise<Match> {
    const election = this.settled.get(step)
    return election === undefined ? same : this.act(election, step)
  }

  async synchronized(
    from: number,
    to: number,
    packets: readonly ExpectedPacket[],
    step: WalkedStep,
  ): Promise<Match> {
    const wanted = packets.map((packet) => nameOf(packet, step))
    this.deliverDeferred()
    const isSame = (all: readonly string[]) => all.join() === wanted.join()
    let found = await this.packets.until(from, to, (all) => all.some((name) => name.startsWith('NEWLEADER')))
    if (!isSame(found)) {
      // Proposals may follow.
      await sleep(packetWaitMs)
      found = this.packets.waiting(from, to)
    }
    if (isSame(found)) return same
    return found.length === 0
      ? none(`server ${from} has sent nothing to server ${to}`)
      : other(`it sends ${found.join(', ')}, not ${wanted.join(', ')}`)
  }

  async log(_: number, step: WalkedStep): Promise<Match> {
    const missingReply = await this.findUnanswered(step)
    return missingReply === undefined ? same : other(missingReply)
  }

  write(): Promise<Match> {
    return Promise.resolve(same)
  }

  async act(action: Action, step: WalkedStep): Promise<Match> {
    this.deliverDeferred()
    const { ensemble } = this
    switch (action.do) {
      // The model picks initial disks here. They were installed before the servers started.
      case 'find':
        return same
      case 'begin':
        this.roles.fill(action.leader)
        this.changes = new MemberChanges(ensemble, this.packets, this.writers)
        return same
      case 'reconfigure':
      case 'compete':
        return this.changes!.request(action.server, action.members, step)
      // The servers do that by themselves; the next packets show whether the same one leads.
      case 'take over':
        this.roles[action.server - 1] = action.server
        return same
      case 'elect': {
        const { leader, quorum } = action
        const found = await this.elections.elect(quorum)
        if (found === undefined) return none('they find no leader')
        for (const name of quorum) this.roles[name - 1] = found
        return found === leader ? same : other(`server ${found} is elected`)
      }
      case 'join': {
        const { server } = action
        const others = ensemble.names.filter((name) => typeof this.roles[name - 1] === 'number')
        const found = await this.elections.join(server, others)
        if (found === undefined) return none(`server ${server} finds no leader`)
        this.roles[server - 1] = found
        return found === action.leader ? same : other(`it follows server ${found}`)
      }
      case 'request': {
        const write = step.after.world.requests
        const { clientPort } = ensemble.server(action.server)
        if (!(await this.writers.write(clientPort, write)))
          return none(`server ${action.server} serves no clients`)
        await this.packets.untilProposed(write)
        return same
      }
      case 'snapshot':
        return none('the server itself decides when to take a snapshot')
      case 'disk error':
        return none("a process's disk can't be made to fail from outside")
      case 'hand over':
        return none('a server hands over only when its process ends')
      case 'silence':
      case 'hear':
        return none("a process can't be made silent from outside")
      case 'give up':
        return this.giveUp(action.server)
      case 'crash': {
        const { server } = action
        await sleep(settlingTime)
        this.roles[server - 1] = 'down'
        await ensemble.server(server).kill()
        const { toLog } = step.before.locals[server - 1]!.peer
        return toLog.length === 0
          ? same
          : other(
              `it has already logged what it should lose: write ${toLog.map(({ request }) => request).join(', ')}`,
            )
      }
      case 'start':
        if (!(await restart(ensemble, action.server, step.after.locals[action.server - 1]!)))
          return none('it does not start')
        this.roles[action.server - 1] = 'looking'
        return same
      case 'cut':
        this.packets.cut(...action.between)
        return same
      case 'heal':
        this.packets.heal(...action.between)
        return same
    }
  }

  private deliverDeferred(): void {
    this.deferredDelivery?.()
    this.deferredDelivery = undefined
  }

  /**
   * BROADCAST-60, BROADCAST-82: records a learner that leaves its leader for no reason. An old epoch in LEADERINFO is one
   * (BROADCAST-26).
   */
  private validateLeaving({ who, whom, heard }: Departure<QuorumPacket>): void {
    const isLearner = this.roles[who - 1] === whom && this.roles[whom - 1] === whom
    const last = heard.at(-1)
    if (!isLearner || last === undefined || last.type === PacketType.LEADERINFO || endsInTruncation(heard))
      return
    const found = `server ${who} leaves its leader, server ${whom}, when it receives ${this.packets.describe(last)}`
    this.left ??= { rule: 'BROADCAST-82', code: `leaves-leader ${last.type}`, found }
  }

  private roleOf(name: number): Role {
    const role = this.roles[name - 1]!
    // It may already have left its leader.
    return typeof role === 'number' && this.elections.isLooking(name) ? 'looking' : role
  }

  /** Closes a server's connections, and waits until it starts an election. A leader notices its lost quorum only once a tick. */
  private async giveUp(name: number): Promise<Match> {
    this.packets.loseAll(name)
    if (!(await this.elections.untilLooking(name))) return none('it does not give up')
    this.roles[name - 1] = 'looking'
    return same
  }

  /** Describes the first write that the step has committed in the model, but whose real client gets no reply. */
  private async findUnanswered({ before, after }: WalkedStep): Promise<string | undefined> {
    const committed = after.world.committed.slice(before.world.committed.length)
    for (const { request } of committed)
      if (!(await holdsWithin(() => this.writers.stateOf(request) !== 'pending', replyLimitMs)))
        return `it does not commit write ${request}: the client gets no reply`
    return undefined
  }
}

/**
 * BROADCAST-41: a learner that can't truncate its log starts over, and NEWLEADER may have arrived by then. The final check shows whether it
 * rejoins.
 */
function endsInTruncation(heard: readonly QuorumPacket[]): boolean {
  const cut = heard.findIndex(({ type }) => type === PacketType.TRUNC)
  return cut !== -1 && heard.slice(cut + 1).every(({ type }) => type === PacketType.NEWLEADER)
}

function nameOf(packet: ExpectedPacket, { before, after }: WalkedStep): string {
  if (packet === null) return 'its end'
  const writes: readonly Txn[] = [...before.world.proposed, ...after.world.proposed]
  return describePacket(packet, writes)
}

/** A server that is no member can't start with the list that it has stored, so it gets one with a line of its own. */
function restart(ensemble: ProxiedEnsemble, name: number, { peer }: Server): Promise<boolean> {
  const { participants, observers } = peer.ensemble
  if (![...participants, ...observers].includes(name)) ensemble.list(name, peer.ensemble)
  return ensemble.start(name, startLimitMs)
}
