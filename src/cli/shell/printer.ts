/** The shell's output. Whatever comes from a server is escaped, so that a znode can't send commands to the user's terminal. */
import type { Look } from '../../base/text/colors.js'

export interface Streams {
  readonly out: { write(chunk: string | Uint8Array): unknown; readonly isTTY?: boolean }
  readonly err: { write(chunk: string): unknown }
  readonly look: Look
}

/** Control characters, and those that change the direction of text. */
const unsafe = /[\p{Cc}\p{Bidi_Control}]/gu

/** @param kept characters that stay as they are */
export function escapeControls(text: string, kept = ''): string {
  return text.replaceAll(unsafe, (character) => {
    if (kept.includes(character)) return character
    const code = character.charCodeAt(0).toString(16)
    return code.length <= 2 ? `\\x${code.padStart(2, '0')}` : `\\u${code.padStart(4, '0')}`
  })
}

export class Printer {
  /** Surrounds each write. The prompt replaces it, to keep the line that is being typed intact. */
  around = (write: () => void): void => write()
  /** Whether watch events are printed. */
  showsEvents = true
  private held: (() => void)[] | undefined

  constructor(private readonly streams: Streams) {}

  get look(): Look {
    return this.streams.look
  }

  line(text: string): void {
    this.formatted(`${escapeControls(text)}\n`)
  }

  event(text: string): void {
    if (this.showsEvents) this.line(text)
  }

  /** The shell's own text, which may contain colours and line ends. */
  formatted(text: string): void {
    this.write(() => this.streams.out.write(text))
  }

  /** A znode's data. A file or a pipe receives the exact bytes. */
  data(bytes: Uint8Array): void {
    const { out } = this.streams
    if (out.isTTY) this.formatted(`${escapeControls(Buffer.from(bytes).toString(), '\n\t')}\n`)
    else this.write(() => out.write(Buffer.concat([bytes, Buffer.from('\n')])))
  }

  error(text: string): void {
    this.write(() => this.streams.err.write(`${escapeControls(text)}\n`))
  }

  /** Holds back what `work` prints, until `heading` has printed what belongs above it. */
  async below(heading: () => void, work: () => Promise<void>): Promise<void> {
    const held: (() => void)[] = (this.held = [])
    try {
      await work()
    } finally {
      this.held = undefined
      heading()
      for (const write of held) this.write(write)
    }
  }

  private write(write: () => void): void {
    if (this.held === undefined) this.around(write)
    else this.held.push(write)
  }
}
