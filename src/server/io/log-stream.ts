/**
 * Writes the log without ever blocking or stopping the server. Lines wait while the disk is full or nobody reads the pipe;
 * beyond a limit they are dropped and counted.
 */
import { writeSync } from 'node:fs'
import { Buffer } from 'node:buffer'

/** Bytes of lines that wait at most. */
const most = 1 << 20
/** Milliseconds between attempts while nothing else is logged. */
const pause = 250
/** Milliseconds that a process which ends waits for a reader. */
const patience = 500

/** Writes bytes and returns how many; throws as `writeSync` does. */
type Write = (bytes: Buffer) => number

export class LogStream {
  private waiting: Buffer[] = []
  private size = 0
  private lost = 0
  private reason = ''
  private timer: NodeJS.Timeout | undefined

  /** @param onLost called with the number of lost lines and the reason, once writing works again */
  constructor(
    private readonly attempt: Write,
    private readonly onLost: (lines: number, reason: string) => void = () => {},
  ) {}

  /** Adds a line. Never throws. */
  write(line: string): void {
    const bytes = Buffer.from(line)
    if (this.size + bytes.length > most) this.lost++
    else {
      this.waiting.push(bytes)
      this.size += bytes.length
    }
    if (this.timer === undefined) this.drain()
  }

  /** The process ends: a slow reader gets a little more time. */
  end(): void {
    for (const until = Date.now() + patience; this.size > 0 && Date.now() < until;) {
      if (!this.drain() && this.reason !== 'EAGAIN') break
    }
    clearTimeout(this.timer)
  }

  /** Writes the waiting lines. @returns false if some are left */
  private drain(): boolean {
    clearTimeout(this.timer)
    this.timer = undefined
    try {
      for (let first = this.waiting[0]; first !== undefined; first = this.waiting[0])
        this.taken(first, this.attempt(first))
    } catch (error) {
      this.reason = (error as NodeJS.ErrnoException).code ?? String(error)
      this.timer = setTimeout(() => this.drain(), pause).unref()
      return false
    }
    const { lost, reason } = this
    this.lost = 0
    if (lost > 0) this.onLost(lost, reason)
    return true
  }

  private taken(first: Buffer, count: number): void {
    this.size -= count
    if (count < first.length) this.waiting[0] = first.subarray(count)
    else this.waiting.shift()
  }
}

/** Writes to a file descriptor of this process. */
export const writeTo =
  (fd: number): Write =>
  (bytes) =>
    writeSync(fd, bytes)

/** Keeps the server alive when the reader of its output exits. Node's own warnings go to standard error too. */
export function outliveReaders(): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.removeAllListeners('error')
    stream.on('error', () => {})
  }
}
