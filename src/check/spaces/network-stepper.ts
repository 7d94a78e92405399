/**
 * The channel semantics of `network-model.ts`: applies one step to a copy of the state. Lane 0 models TCP connections:
 *
 * - A message is dropped when the environment (the world) has cut the link, or when the end of the sender's connection is on its way to
 *   the sender, which doesn't know yet.
 * - A process that closes a connection whose end is on its way loses what is in flight on it, both ways; its peer, which ended it
 *   first, is told nothing. What the peer has sent since, on a connection that it opened later, stays.
 * - Otherwise closing loses what is in flight both ways, and the peer will meet the end of the connection.
 * - What a process sends on a connection that it closes in the same step stays in flight before the end, with all that was sent before it;
 *   a step of its own may lose it.
 *
 * The `mail` lane is connectionless: the network's own `queue` function decides which messages stay queued.
 */
import type { ToldMessage } from '../model/model.js'
import type { Network, NetworkState, Step, WorldStep } from '../model/network.js'

/** Applies the parts of one action in order: first the arrival, then the outcome. */
export class NetworkStepper<Local, Event, Message, World, Note, View> {
  /** The messages that the action received, sent or lost. */
  readonly messages: ToldMessage[] = []
  private readonly locals: Local[]
  /** Indexed by lane, sender and receiver. A null marks the end of a connection, like TCP's FIN. */
  private readonly channels: (Message | null)[][][][]
  private current: World

  constructor(
    private readonly network: Network<Local, Event, Message, World, Note, View>,
    private readonly before: NetworkState<Local, Message, World>,
  ) {
    this.locals = [...before.locals]
    this.channels = before.channels.map((lane) => lane.map((to) => to.map((content) => [...content])))
    this.current = before.world
  }

  /** The state after the parts applied so far. */
  state(): NetworkState<Local, Message, World> {
    return { locals: this.locals, world: this.current, channels: this.channels }
  }

  local(process: number): Local {
    return this.locals[process]!
  }

  /** Takes the oldest message of a channel. */
  arrive(from: number, to: number, lane: number): void {
    const message = this.at(lane, from, to).shift()
    if (message !== undefined) this.tell(from, to, message, 'taken')
  }

  /** Applies the outcome of a process: its new state, the closes, the packets, the notes. */
  step(process: number, step: Step<Local, Message, Note>): void {
    this.locals[process] = step.local
    const isLast = ({ to, lane, isLast }: (typeof step.sends)[number]): boolean =>
      isLast === true && lane === 0 && step.closes.includes(to)
    for (const peer of step.closes) {
      const last = step.sends.filter((sent) => sent.to === peer && isLast(sent))
      const arrives = last.map(({ message }) => this.send(process, peer, 0, message))
      this.close(process, peer, arrives.includes(true))
    }
    for (const sent of step.sends) if (!isLast(sent)) this.send(process, sent.to, sent.lane, sent.message)
    for (const note of step.notes) this.current = this.network.recordNote(this.current, process, note)
  }

  /** Loses the messages before the end of a connection. */
  loseBeforeEnd(from: number, to: number): void {
    const content = this.at(0, from, to)
    this.lose(from, to, content, 0, content.indexOf(null))
  }

  /** Applies a step of the world, without its events. */
  world({ world, crashed, cut }: WorldStep<Event, World>): void {
    this.current = world
    const everyone = this.locals.map((_, process) => process)
    for (const process of crashed) for (const other of everyone) this.empty(process, other)
    for (const process of crashed)
      for (const other of everyone) if (!crashed.includes(other)) this.endConnection(process, other)
    for (const [a, b] of cut) {
      this.empty(a, b)
      this.endConnection(a, b)
      this.endConnection(b, a)
    }
  }

  /** Queues or drops a message, and returns whether it was queued. */
  private send(from: number, to: number, lane: number, message: Message): boolean {
    if (lane === this.network.mail?.lane) return this.post(from, to, lane, message)
    const dead = lane === 0 && this.at(0, to, from).includes(null)
    const arrives = !dead && this.network.reaches(this.current, from, to)
    if (arrives) this.at(lane, from, to).push(message)
    this.tell(from, to, message, arrives ? 'sent' : 'lost')
    return arrives
  }

  /** Mail is queued even between processes that are cut off. A message that is replaced is lost. */
  private post(from: number, to: number, lane: number, message: Message): true {
    const waiting = this.at(lane, from, to) as Message[]
    const after = [...this.network.mail!.queue(waiting, message)]
    for (const earlier of waiting) if (!after.includes(earlier)) this.tell(from, to, earlier, 'lost')
    this.channels[lane]![from]![to] = after
    this.tell(from, to, message, 'sent')
    return true
  }

  private close(process: number, peer: number, isAfterLast: boolean): void {
    const incoming = this.at(0, peer, process)
    const outgoing = this.at(0, process, peer)
    const end = incoming.indexOf(null)
    if (end === -1) {
      this.lose(peer, process, incoming, 0, incoming.length)
      if (this.network.isSilent?.(this.current, process, peer) === true) {
        const start = outgoing.lastIndexOf(null) + 1
        return this.lose(process, peer, outgoing, start, outgoing.length)
      }
      if (!isAfterLast) this.lose(process, peer, outgoing, 0, outgoing.length)
      outgoing.push(null)
      return
    }
    this.lose(peer, process, incoming, 0, end + 1)
    this.lose(process, peer, outgoing, outgoing.lastIndexOf(null) + 1, outgoing.length)
  }

  /** Empties the channels between two processes, except mail. */
  private empty(a: number, b: number): void {
    for (let lane = 0; lane < this.channels.length; lane++) {
      if (lane === this.network.mail?.lane) continue
      this.lose(a, b, this.at(lane, a, b), 0, Infinity)
      this.lose(b, a, this.at(lane, b, a), 0, Infinity)
    }
  }

  /** Ends the connection of a process to a peer that is gone, if there was one before the action. */
  private endConnection(gone: number, peer: number): void {
    if (this.network.isSilent?.(this.current, gone, peer) === true) return
    const connected = this.network.connections(peer, this.before.locals[peer]!).includes(gone)
    if (connected) this.channels[0]![gone]![peer] = [null]
  }

  private lose(from: number, to: number, content: (Message | null)[], start: number, end: number): void {
    for (const message of content.splice(start, end - start)) this.tell(from, to, message, 'lost')
  }

  private tell(from: number, to: number, message: Message | null, as: ToldMessage['as']): void {
    if (message !== null) this.messages.push({ from, to, text: this.network.tellMessage(message), as })
    else if (as === 'taken') this.messages.push({ from, to, text: 'end of the connection', as: 'ended' })
  }

  private at(lane: number, from: number, to: number): (Message | null)[] {
    return this.channels[lane]![from]![to]!
  }
}
