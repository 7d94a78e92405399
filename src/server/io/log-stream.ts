/**
 * Writes the log, whose failures never stop the server. Lines wait while the disk is full or the pipe's reader is behind. Beyond a
 * limit in bytes (WIRE-84) they are dropped and counted. Only an audit record then blocks the server, and only while the reader reads.
 */
import { writeSync } from 'node:fs'
import { Buffer } from 'node:buffer'
import { copyRange } from '../../base/collections/copy-bytes.js'
import { logLimits } from '../limits.js'

/** Waiting lines are copied into blocks of this size, so that their number costs no memory. */
const blockSize = 1 << 16
/** Milliseconds between attempts while the reader reads, and after any other failure. */
const retryMs = { reading: 1, failed: 250 }

/** Writes bytes and returns how many; throws as `writeSync` does. */
type Write = (bytes: Buffer) => number
type LossListener = (lines: number, reason: string) => void

interface Block {
  readonly bytes: Buffer
  start: number
  end: number
}

export class LogStream {
  private readonly waiting: Block[] = []
  /** The waiting bytes, the lines dropped since the last report, and the error code of the last failed write. */
  private size = 0
  private lost = 0
  private reason = ''
  /** The time of the first failure since the last successful write. */
  private failingSince: number | undefined
  private timer: NodeJS.Timeout | undefined

  /**
   * @param onLost called with the number of lost lines and the reason, once writing works again
   * @param onFailing called with the same while the log can't report it: at the first loss, and at the end
   */
  constructor(
    private readonly attempt: Write,
    private readonly onLost: LossListener = () => {},
    private readonly onFailing: LossListener = () => {},
    private readonly limits = logLimits,
  ) {}

  /** Adds a line. Never throws or blocks. */
  write(line: string): void {
    const bytes = Buffer.from(line)
    if (this.size > 0 && this.size + bytes.length > this.limits.lines) {
      if (++this.lost === 1) this.onFailing(1, this.reason)
      return
    }
    const blocks = this.waiting.length
    this.append(bytes)
    // A synchronous burst keeps the retry timer from firing, so also try to write whenever a new block begins.
    if (this.waiting.length > blocks) this.drain()
  }

  /** Adds an audit record. If the buffer is full, it blocks for as long as the reader makes progress. */
  writeRecord(line: string): void {
    if (this.size > 0) this.waitForReader(Math.max(0, this.limits.records - Buffer.byteLength(line)))
    this.write(line)
  }

  /** The process ends: a reader that still reads gets all lines. */
  end(): void {
    this.waitForReader(0)
    clearTimeout(this.timer)
    const lost = this.waiting.reduce((sum, block) => sum + countLines(block), this.lost)
    // A reader that has left, such as `head`, wants no more lines.
    if (lost > 0 && this.reason !== 'EPIPE') this.onFailing(lost, this.reason)
  }

  private append(bytes: Buffer): void {
    const last = this.waiting.at(-1)
    this.size += bytes.length
    if (last === undefined) return void this.waiting.push({ bytes, start: 0, end: bytes.length })
    let copied = Math.min(bytes.length, last.bytes.length - last.end)
    copyRange(bytes, 0, copied, last.bytes, last.end)
    last.end += copied
    for (; copied < bytes.length; copied += blockSize) {
      const block = Buffer.allocUnsafeSlow(blockSize)
      const end = Math.min(blockSize, bytes.length - copied)
      copyRange(bytes, copied, end, block, 0)
      this.waiting.push({ bytes: block, start: 0, end })
    }
  }

  /** Blocks until at most `size` bytes wait, or the reader has stalled. */
  private waitForReader(size: number): void {
    while (this.size > size) {
      this.drain()
      if (this.size <= size || !this.isReading) return
      Atomics.wait(sleeper, 0, 0, retryMs.reading)
    }
  }

  /** Whether the pipe is merely full (EAGAIN), and has accepted bytes within `stallMs`. */
  private get isReading(): boolean {
    return (
      this.reason === 'EAGAIN' && performance.now() - (this.failingSince ?? Infinity) < this.limits.stallMs
    )
  }

  /** Writes as many of the waiting bytes as the reader takes. */
  private drain(): void {
    clearTimeout(this.timer)
    try {
      for (let first = this.waiting[0]; first !== undefined; first = this.waiting[0]) {
        const count = this.attempt(first.bytes.subarray(first.start, first.end))
        this.failingSince = undefined
        this.size -= count
        first.start += count
        if (first.start === first.end) this.waiting.shift()
      }
    } catch (error) {
      this.reason = (error as NodeJS.ErrnoException).code ?? String(error)
      this.failingSince ??= performance.now()
      this.timer = setTimeout(() => this.drain(), this.isReading ? retryMs.reading : retryMs.failed).unref()
      return
    }
    const { lost, reason } = this
    this.lost = 0
    if (lost > 0) this.onLost(lost, reason)
  }
}

/** Never notified, so `Atomics.wait` on it is a synchronous sleep. */
const sleeper = new Int32Array(new SharedArrayBuffer(4))

const countLines = ({ bytes, start, end }: Block): number =>
  bytes.toString('latin1', start, end).split('\n').length - 1

/** Writes to a file descriptor of this process. */
export const writeTo =
  (fd: number): Write =>
  (bytes) =>
    writeSync(fd, bytes)

/**
 * Node makes writes to a terminal block, so Ctrl-S would freeze the server. After this they fail with EAGAIN, as on a full pipe.
 * Node has no public API for it, and Windows' console always blocks.
 */
export function unblockTerminals(): void {
  if (process.platform === 'win32') return
  for (const stream of [process.stdout, process.stderr]) {
    const { _handle: handle } = stream as { _handle?: { fd?: number; setBlocking?(blocks: boolean): void } }
    // Change only a terminal that Node has reopened under its own descriptor. Otherwise, as after `su`, other programs share the
    // mode.
    if (stream.isTTY && handle?.fd !== stream.fd) handle?.setBlocking?.(false)
  }
}

/** Keeps the server alive when the reader of its output exits. Node's own warnings go to standard error too. */
export function outliveReaders(): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.removeAllListeners('error')
    stream.on('error', () => {})
  }
}
