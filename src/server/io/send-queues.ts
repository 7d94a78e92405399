/**
 * WIRE-92: measures how much slow clients read. Linux reports `drain` only after a third of a send buffer of up to 4 MB has left, and
 * Node can't query or shrink that buffer. So this reads its length from the kernel's tables of sockets. Without them only `drain` counts.
 */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import type { Socket } from 'node:net'
import { elapsed, setImmediate } from '../../base/io/real-time.js'
import { TimeSlicer } from '../flow/time-slicer.js'
import type { Limits } from '../limits.js'
import { descriptorOf } from './open-files.js'

/** A connection's `tx_queue` and `inode`. */
const row = /^ *\d+: \S+ \S+ \S+ (\w+):\S+ \S+ \S+ +\d+ +\d+ ([1-9]\d*)/gm
/** The rest between two scans. Within these bounds it is a multiple of the scan's time, which grows with the number of sockets. */
const rest = { minMs: 200, maxMs: 500, factor: 20 }

export class SendQueues {
  /** The acknowledged bytes at a socket's last measurement, and those that are not reported yet. */
  private readonly progress = new WeakMap<Socket, { readonly total: number; fresh: number }>()
  private readonly asked = new Set<Socket>()
  private readonly slicer: TimeSlicer
  private scan: Iterator<void> | undefined
  private nextScanAt = process.platform === 'linux' ? 0 : Infinity

  constructor(
    private readonly limits: Limits,
    private readonly onFailure: (error: unknown) => void,
  ) {
    this.slicer = new TimeSlicer({ elapsed, soon: setImmediate }, limits.timeSliceMs, () => this.work())
  }

  /** Returns the progress that was measured since the last call, and asks for another measurement. */
  take(socket: Socket): number {
    if (this.scan === undefined && elapsed() >= this.nextScanAt) {
      this.asked.add(socket)
      this.slicer.request()
    }
    const progress = this.progress.get(socket) ?? { fresh: 0 }
    const { fresh } = progress
    progress.fresh = 0
    return fresh
  }

  private work(): void {
    const began = elapsed()
    this.scan ??= this.measure()
    try {
      while (this.scan !== undefined && this.slicer.mayStep())
        if (this.scan.next().done === true) this.scan = undefined
    } catch (error) {
      this.scan = undefined
      this.onFailure(error)
    }
    this.nextScanAt = Math.min(this.nextScanAt + rest.factor * (elapsed() - began), elapsed() + rest.maxMs)
  }

  private *measure(): Generator<void> {
    const open = [...this.asked].filter((socket) => descriptorOf(socket) >= 0)
    this.asked.clear()
    this.nextScanAt = elapsed() + rest.minMs
    const byInode = new Map(open.map((socket) => [fstatSync(descriptorOf(socket)).ino, socket]))
    for (const table of new Set(open.map(({ remoteFamily }) => (remoteFamily === 'IPv6' ? 'tcp6' : 'tcp'))))
      for (const lines of readChunks(`/proc/self/net/${table}`)) {
        for (const [, queued, inode] of lines.matchAll(row)) {
          const socket = byInode.get(Number(inode))
          if (socket !== undefined) this.record(socket, parseInt(queued!, 16))
        }
        yield
      }
  }

  private record(socket: Socket, queued: number): void {
    const { total: before = 0, fresh = 0 } = this.progress.get(socket) ?? {}
    // TLS adds bytes to the queue, so the total falls when the queue grows.
    const total = socket.bytesWritten - queued
    // Until its receive buffer is full, a client's system acknowledges bytes that nobody reads.
    if (Math.min(queued, Math.abs(total - before)) < this.limits.connectionInput) return
    this.progress.set(socket, { total, fresh: fresh + Math.max(0, total - before) })
  }
}

/** Each read returns whole lines. It is synchronous, because a hung disk can occupy the thread pool. */
function* readChunks(path: string): Generator<string> {
  const buffer = Buffer.allocUnsafe(1 << 16)
  const file = openSync(path, 'r')
  try {
    for (let size; (size = readSync(file, buffer)) > 0;) yield buffer.toString('latin1', 0, size)
  } finally {
    closeSync(file)
  }
}
