/** Adapts `SteeredEnsemble` to `follow-path.ts`: performs a counterexample's steps on simulated servers, and reports whether each matched. */
import type { Notification } from '../../../spec/election/election-types.js'
import { validateAftermath } from '../steered/final-state.js'
import type { SteeredEnsemble } from '../steered/steered-ensemble.js'
import { type ExpectedPacket, kindOf, type Match, none, other, same } from './follow-action.js'
import type { BrokenRule, LedServers } from './follow-path.js'
import { nameOfMessage, nameOfPacket, nameOfTold, nameOfVote } from './spec-packets.js'
import type { WalkedStep, EnvironmentAction } from './walked-path.js'

/** Each step returns `same` if the servers did as the model, `other` if they did it differently, or `none` if they couldn't. */
export class SimulatedServers implements LedServers {
  /** The clients of the counterexample, each with one write. `letGo` saves them before its final check adds more. */
  private writers: SteeredEnsemble['clients'] | undefined

  constructor(private readonly servers: SteeredEnsemble) {}

  get broken(): BrokenRule | undefined {
    const { violation } = this.servers.ensemble
    return violation && { rule: violation.rule, found: violation.message }
  }

  get acknowledged(): number {
    return (this.writers ?? this.servers.clients).filter(({ session }) => session !== undefined).length
  }

  /** Servers by the states of their machines, and clients that wait for replies. */
  get states(): Readonly<Record<string, string>> {
    const { servers } = this
    const words = (sid: number) => servers.stateOf(sid).replace('withoutLeader.', '').replace('.', ', ')
    return Object.fromEntries([
      ...servers.sids.map((sid) => [`server ${sid}`, words(sid)]),
      ...servers.clients.map(({ state }, at) => [`client ${at + 1}`, state]),
    ])
  }

  letGo(): Promise<void> {
    this.writers = [...this.servers.clients]
    return validateAftermath(this.servers)
  }

  async deliver(from: number, to: number, packet: ExpectedPacket): Promise<Match> {
    const { servers } = this
    const names = servers.packets.waiting(from, to).map(({ message }) => nameOf(message))
    const wanted = packet === null ? nameOf(null) : nameOfPacket(packet)
    const [first] = names
    if (first === undefined) return none(`server ${from} has sent server ${to} nothing that is under way`)
    const place = names.indexOf(wanted)
    if (place === -1) {
      const isLike = kindOf(first) === kindOf(wanted)
      if (!isLike) return none(`what is under way from server ${from} is ${names.join(', ')}`)
      await servers.deliver(from, to)
      return other(`it is ${first}`)
    }
    for (let passed = 0; passed <= place; passed++) await servers.deliver(from, to)
    return place === 0 ? same : other(`it takes ${names.slice(0, place).join(', ')} first`)
  }

  /** Delivers one notification of an election. */
  async tell(from: number, to: number, expected: Notification): Promise<Match> {
    const { servers } = this
    const [first] = servers.messageElections?.waiting(from, to) ?? []
    if (first === undefined) return none(`server ${from} has told server ${to} nothing that it has not heard`)
    await servers.deliverNotification(from, to)
    const name = nameOfTold(first)
    return name === nameOfVote(expected) ? same : other(`it is "${name}"`)
  }

  async waitOver(sid: number, { after }: WalkedStep): Promise<Match> {
    const { servers } = this
    const { life } = after.locals[sid - 1]!
    if (!servers.isLooking(sid)) return none(this.isNot(sid, 'looking'))
    await servers.waitOver(sid)
    return servers.isLooking(sid) === (life === 'looking') ? same : other(`it is ${servers.stateOf(sid)}`)
  }

  synchronized(from: number, to: number, packets: readonly ExpectedPacket[]): Promise<Match> {
    const wanted = packets.map((packet) => (packet === null ? nameOf(null) : nameOfPacket(packet)))
    const found = this.servers.packets.waiting(from, to).map(({ message }) => nameOf(message))
    const match = () => {
      if (found.join() === wanted.join()) return same
      return found.length === 0
        ? none(`server ${from} has sent server ${to} nothing`)
        : other(`what it sends is ${found.join(', ')}, not ${wanted.join(', ')}`)
    }
    return Promise.resolve(match())
  }

  async log(sid: number, { after }: WalkedStep): Promise<Match> {
    const { servers } = this
    const last = after.locals[sid - 1]!.peer.disk.log.at(-1)?.zxid ?? 0
    if (servers.isWriting(sid)) await servers.finishSync(sid)
    else if (!servers.isDurable(sid, BigInt(last))) return none(`server ${sid} writes nothing to its log`)
    return servers.isDurable(sid, BigInt(last)) ? same : other('it is another transaction')
  }

  async write(sid: number, step: WalkedStep): Promise<Match> {
    const { servers } = this
    const after = step.after.locals[sid - 1]!
    const isWriting = servers.isWriting(sid)
    if (isWriting) await servers.finishWrite(sid)
    const state = servers.stateOf(sid)
    // A synchronous write, such as a log's truncation, is already complete.
    if (state.endsWith(`.${'state' in after ? after.state : after.life}`)) return same
    return isWriting ? other(`it is ${state}`) : none(`server ${sid} has nothing to write: it is ${state}`)
  }

  async act(action: EnvironmentAction): Promise<Match> {
    const { servers } = this
    switch (action.do) {
      // This step chooses the initial disks, and the servers were started with those.
      case 'find':
        return same
      case 'elect':
        return this.elect(action.leader, action.quorum)
      case 'join': {
        const { server, leader } = action
        if (!servers.isLooking(server)) return none(this.isNot(server, 'looking'))
        if (!servers.stateOf(leader).startsWith('leading')) return none(this.isNot(leader, 'leading'))
        await servers.elect(leader, [server])
        return same
      }
      case 'request':
        if (servers.member(action.server).server?.core === undefined)
          return none(`server ${action.server} serves no clients: it is ${servers.stateOf(action.server)}`)
        await servers.request(action.server)
        return same
      case 'snapshot':
        return none('when it takes one is for the server to say')
      case 'give up':
        if (!servers.hasRole(action.server)) return none(`it is ${servers.stateOf(action.server)} already`)
        await servers.giveUp(action.server)
        return servers.hasRole(action.server) ? other('it goes on') : same
      case 'hand over':
        return none('a server hands over only when its process ends')
      case 'silence':
      case 'hear':
        return none('connections here end when nothing passes any more')
      case 'crash':
        if (servers.stateOf(action.server) === 'down') return none('it is down already')
        await servers.crash(action.server)
        return same
      case 'start':
        if (servers.stateOf(action.server) !== 'down') return none(this.isNot(action.server, 'down'))
        await servers.start(action.server)
        return same
      case 'disk error':
        if (!servers.isWriting(action.server))
          return none(`server ${action.server} writes nothing to its log`)
        await servers.failDisk(action.server)
        return same
      case 'cut':
        await servers.cut(...action.between)
        return same
      case 'heal':
        await servers.heal(...action.between)
        return same
    }
  }

  /** Elects the counterexample's `leader`, which wins ties. If another server of the quorum has a better vote, that one wins. */
  private async elect(leader: number, quorum: readonly number[]): Promise<Match> {
    const { servers } = this
    const busy = quorum.find((sid) => !servers.elections.isLooking(sid))
    if (busy !== undefined) return none(this.isNot(busy, 'looking'))
    const best = servers.elections.best(quorum, leader)
    await servers.elect(best, quorum)
    return best === leader ? same : other(`server ${best} has the better vote, and is elected`)
  }

  private isNot(sid: number, state: string): string {
    return `server ${sid} is not ${state}: it is ${this.servers.stateOf(sid)}`
  }
}

type Message = Parameters<typeof nameOfMessage>[0]

const nameOf = (message: Message | null): string => (message === null ? 'its end' : nameOfMessage(message))
