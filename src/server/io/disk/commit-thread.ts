/**
 * The log's own thread. It writes and fsyncs all bytes that wait in a shared ring buffer, and then those that have arrived
 * meanwhile. So the disk never waits for the event loop. A thread costs about 10 MB, so it starts only once the log is in steady use.
 */
import { Worker } from 'node:worker_threads'
import type { DiskCallback } from '../../storage/disk.js'

const commitsBeforeStart = 256
/** A byte's place in the ring is its offset in the file, modulo this size. */
const ringSize = 1 << 19
/** The write that enters a block of this size fills its rest with zeros. Later fsyncs then have nothing to allocate. */
export const blockSize = 1 << 18

/**
 * The thread's program is text, so that it survives any bundler. It reports 0 at its start, and the durable end of the file after
 * each fsync. Any error ends it, so no later fsync can succeed.
 */
const program = `
const { fdatasyncSync, writeSync } = require('node:fs')
const { parentPort, workerData: { waiting, file, ring } } = require('node:worker_threads')
const zeros = new Uint8Array(${blockSize})
const roundUp = (offset) => Math.ceil(offset / zeros.length) * zeros.length
function write(fd, bytes, at, end) {
  while (at < end) {
    const from = at % bytes.length
    at += writeSync(fd, bytes, from, Math.min(end - at, bytes.length - from), at)
  }
}
function commit(length) {
  const fd = file[0], at = file[1], end = (file[1] += length)
  write(fd, ring, at, end)
  if (end > roundUp(at)) write(fd, zeros, end, Math.min(roundUp(end), file[2]))
  fdatasyncSync(fd)
  parentPort.postMessage(end)
}
parentPort.postMessage(0)
for (;;) {
  const length = Atomics.exchange(waiting, 0, 0)
  if (length > 0) commit(length)
  else Atomics.wait(waiting, 0, 0)
}`

const createShared = () => ({
  /** The number of bytes that the thread has not taken yet. */
  waiting: new Int32Array(new SharedArrayBuffer(4)),
  /** The fields of `OpenFile`. They belong to the thread while a commit is pending. */
  file: new Float64Array(new SharedArrayBuffer(3 * 8)),
  ring: new Uint8Array(new SharedArrayBuffer(ringSize)),
})

export interface OpenFile {
  readonly fd: number
  /** The end of the content. */
  readonly end: number
  /** The length with the preallocated hole. */
  readonly size: number
}

export class CommitThread {
  private commits = 0
  private worker: Worker | undefined
  /** Set once the thread runs. */
  private shared: ReturnType<typeof createShared> | undefined
  /** Consecutive ranges of one file, oldest first. */
  private readonly pending: { readonly fd: number; readonly at: number; readonly done: DiskCallback }[] = []

  /** As `BackgroundFile.commit`. */
  commit({ fd, end: at, size }: OpenFile, bytes: Uint8Array, done: DiskCallback): boolean {
    if (++this.commits === commitsBeforeStart) this.start()
    if (this.shared === undefined || bytes.length === 0) return false
    const { waiting, file, ring } = this.shared
    const commit = { fd, at, done }
    const oldest = this.pending[0] ?? commit
    if (oldest.fd !== fd || at + bytes.length - oldest.at > ringSize) return false
    if (oldest === commit) {
      file[0] = fd
      file[1] = at
      file[2] = size
      this.worker!.ref()
    }
    this.pending.push(commit)
    const from = at % ringSize
    if (from + bytes.length <= ringSize) ring.set(bytes, from)
    else {
      ring.set(bytes.subarray(0, ringSize - from), from)
      ring.set(bytes.subarray(ringSize - from))
    }
    if (Atomics.add(waiting, 0, bytes.length) === 0) Atomics.notify(waiting, 0)
    return true
  }

  /** No commit may be under way. */
  end(): void {
    void this.worker?.terminate()
    this.worker = this.shared = undefined
  }

  private start(): void {
    try {
      const shared = createShared()
      // The thread loads none of the process's preloads, and leaves its standard streams alone.
      const apart = { execArgv: [], env: {}, stdout: true, stderr: true }
      const resourceLimits = { maxYoungGenerationSizeMb: 1, codeRangeSizeMb: 8 }
      const worker = new Worker(program, { eval: true, workerData: shared, resourceLimits, ...apart })
      worker.on('message', (end: number) => {
        if (end > 0) this.finish(end, null)
        else if (this.worker === worker) this.shared = shared
      })
      worker.on('error', (error: Error) => {
        this.worker = this.shared = undefined
        this.finish(Infinity, error)
      })
      worker.unref()
      this.worker = worker
    } catch {
      // Where threads are forbidden, the pool continues.
    }
  }

  private finish(end: number, error: Error | null): void {
    const { pending } = this
    let done: DiskCallback | undefined
    while (pending.length > 0 && pending[0]!.at < end) done = pending.shift()!.done
    if (pending.length === 0) this.worker?.unref()
    done?.(error)
  }
}
