/**
 * WIRE-17, WIRE-84, WIRE-85: sends the answers to four-letter words. A long answer is computed
 * piece by piece, as its client reads. It holds a list of keys meanwhile, so only a few are in progress, and the others wait.
 */
import { pieceLength } from '../../base/collections/lazily.js'
import type { Client } from '../pipeline/session-order.js'
import type { ServerContext } from '../server-context.js'
import { answerInPieces, isAllowed, notAllowed, setTraceMask, words } from './commands.js'
import { listings } from './listings.js'
import { mostListings } from '../limits.js'

/** While no other answer waits, a client may pause so many times `stallMs`. */
const patience = 5
/** Apache sends a word's answer in pieces of so many characters, and counts each as a packet. */
const wordPacket = 8192
const encoder = new TextEncoder()

interface Answer {
  readonly pieces: Iterator<string, undefined>
  /** Since when the transport takes no more. */
  blockedAt: number | undefined
}

export class WordAnswers {
  private readonly inProgress = new Map<Client, Answer>()
  private readonly waiting = new Set<Client>()

  constructor(private readonly context: ServerContext) {}

  get needsTurn(): boolean {
    return (
      this.inProgress.size > 0 &&
      [...this.inProgress.values()].some(({ blockedAt }) => blockedAt === undefined)
    )
  }

  /** Whether an answer is unfinished. Its connection is closed here, after the last piece. */
  has(connection: Client): boolean {
    return this.inProgress.has(connection) || this.waiting.has(connection)
  }

  begin(connection: Client): void {
    const { word } = connection
    const { config, inspection } = this.context.parts
    if (!isAllowed(word, config)) return void this.send(connection, notAllowed(word))
    if (word === 'stmk') {
      // Without its 8 bytes it has no answer.
      const head = connection.head!
      return void this.send(
        connection,
        head.length < 12 ? '' : setTraceMask(inspection, head.readBigInt64BE(4)),
      )
    }
    if (!(word in listings)) return void this.send(connection, words[word]!(inspection))
    if (this.inProgress.size === mostListings) this.waiting.add(connection)
    else this.sendPiece(connection, this.admit(connection))
  }

  /** Sends one piece to each client that reads. */
  takeTurn(): void {
    for (const [connection, answer] of [...this.inProgress]) {
      if (answer.blockedAt === undefined) this.sendPiece(connection, answer)
      if (!this.has(connection)) this.context.end(connection)
    }
  }

  drained(connection: Client): void {
    const answer = this.inProgress.get(connection)
    if (answer !== undefined) answer.blockedAt = undefined
  }

  forget(connection: Client): void {
    this.waiting.delete(connection)
    if (!this.inProgress.delete(connection)) return
    const [next] = this.waiting
    if (next !== undefined) this.admit(next)
  }

  evictStalled(now: number): void {
    const most = this.context.parts.limits.stallMs * (this.waiting.size > 0 ? 1 : patience)
    for (const [connection, { blockedAt = now }] of this.inProgress)
      if (now - blockedAt > most)
        this.context.evict(
          connection,
          `its client has not read the answer to ${connection.word} for ${most} ms (limit "stallMs")`,
        )
  }

  /** The server stops serving, so unfinished answers end where they are. */
  closeAll(): void {
    for (const connection of [...this.waiting, ...this.inProgress.keys()]) {
      this.forget(connection)
      this.context.end(connection)
    }
  }

  private admit(connection: Client): Answer {
    const answer = {
      pieces: answerInPieces(connection.word, this.context.parts.inspection),
      blockedAt: undefined,
    }
    this.waiting.delete(connection)
    this.inProgress.set(connection, answer)
    return answer
  }

  private sendPiece(connection: Client, answer: Answer): void {
    const piece = answer.pieces.next().value ?? ''
    if (this.send(connection, piece) === 'full') answer.blockedAt = this.context.now()
    if (piece.length < pieceLength) this.forget(connection)
  }

  /** WIRE-17: not a frame: the text as it is. */
  private send(connection: Client, text: string) {
    for (let counted = 0; counted < text.length; counted += wordPacket) this.context.sent(connection)
    return this.context.parts.transport.send(connection.id, encoder.encode(text), true)
  }
}
