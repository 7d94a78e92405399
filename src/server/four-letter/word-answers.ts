/**
 * WIRE-17, WIRE-84, WIRE-85: sends the answers to four-letter words. A long answer is computed
 * chunk by chunk, as its client reads. It holds a list of keys meanwhile, so only a few are in progress, and the others wait.
 */
import { chunkLength } from '../../base/collections/lazily.js'
import type { Client } from '../pipeline/session-order.js'
import type { ServerContext } from '../server-context.js'
import { answerInChunks, isAllowed, notAllowed, setTraceMask, words } from './commands.js'
import { listings } from './listings.js'

/** Apache sends a word's answer in chunks of so many characters, and counts each as a packet. */
const wordPacket = 8192

export class WordAnswers {
  private readonly inProgress = new Map<Client, Iterator<string, undefined>>()
  private readonly awaitingDisk = new Set<Client>()

  /** @param flush sends the server's buffered output, after an asynchronous answer */
  constructor(
    private readonly context: ServerContext,
    private readonly flush: () => void,
  ) {}

  get size(): number {
    return this.inProgress.size
  }

  get needsTimeSlice(): boolean {
    return this.size > 0 && [...this.inProgress.keys()].some(({ output }) => !output.isBlocked)
  }

  /** Whether an answer is unfinished. Its connection is closed here, after the last chunk. */
  has(connection: Client): boolean {
    return this.inProgress.has(connection) || this.awaitingDisk.has(connection)
  }

  begin(connection: Client): void {
    const { word } = connection.input
    const { config, inspection } = this.context.parts
    if (!isAllowed(word, config)) return void this.send(connection, notAllowed(word))
    if (word === 'stmk') {
      // An 8-byte trace mask follows the 4 letters. Without it, the answer is empty.
      const head = connection.input.head!
      return void this.send(
        connection,
        head.length < 12 ? '' : setTraceMask(inspection, head.readBigInt64BE(4)),
      )
    }
    if (word === 'dirs' || word === 'conf') return void this.sendWithSizes(connection)
    if (!(word in listings)) return void this.send(connection, words[word]!(inspection))
    this.inProgress.set(connection, answerInChunks(word, inspection))
    this.sendChunk(connection)
  }

  /** Sends one chunk to each client that reads. */
  sendChunks(): void {
    for (const connection of this.inProgress.keys()) {
      if (!connection.output.isBlocked) this.sendChunk(connection)
      if (!this.has(connection)) this.context.end(connection)
    }
  }

  forget(connection: Client): void {
    this.inProgress.delete(connection)
    this.awaitingDisk.delete(connection)
  }

  /** The server stops serving, so unfinished answers end where they are. */
  closeAll(): void {
    for (const connection of [...this.inProgress.keys(), ...this.awaitingDisk]) this.context.end(connection)
    this.inProgress.clear()
    this.awaitingDisk.clear()
  }

  private async sendWithSizes(connection: Client): Promise<void> {
    const { inspection } = this.context.parts
    this.awaitingDisk.add(connection)
    await inspection.measureFiles()
    if (!this.awaitingDisk.delete(connection)) return
    this.context.beginInput()
    this.send(connection, words[connection.input.word]!(inspection))
    this.context.end(connection)
    this.flush()
  }

  private sendChunk(connection: Client): void {
    const chunk = this.inProgress.get(connection)!.next().value ?? ''
    connection.output.sent(this.send(connection, chunk))
    if (chunk.length < chunkLength) this.forget(connection)
  }

  /** WIRE-17: not a frame: the text as it is. */
  private send(connection: Client, text: string) {
    for (let counted = 0; counted < text.length; counted += wordPacket) this.context.sent(connection)
    return this.context.parts.transport.send(connection.id, Buffer.from(text), true)
  }
}
