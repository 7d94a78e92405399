/** This machine's disk, used from other threads: Node's pool, and a {@link CommitThread} for a busy log. */
import fs from 'node:fs'
import { dirname } from 'node:path'
import { promisify } from 'node:util'
import { setImmediate } from '../../../base/io/real-time.js'
import type { BackgroundDisk, BackgroundFile, Done } from '../../storage/disk.js'
import { CommitThread } from './commit-thread.js'

export class ThreadedDisk implements BackgroundDisk {
  private readonly changes = new Set<Promise<void>>()
  private thread = new CommitThread()

  create(file: string): BackgroundFile {
    return new ThreadedFile(file, this.thread, this.track)
  }

  list(folder: string): Promise<readonly string[]> {
    return fs.promises.readdir(folder)
  }

  async stat(file: string): ReturnType<BackgroundDisk['stat']> {
    try {
      const { size, mtimeMs } = await fs.promises.stat(file)
      return { size, time: mtimeMs }
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
      return { size: 0, time: 0 }
    }
  }

  async read(file: string, from: number, length: number): Promise<Buffer> {
    const handle = await fs.promises.open(file, 'r')
    try {
      const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafeSlow(length), 0, length, from)
      return buffer.subarray(0, bytesRead)
    } finally {
      await handle.close()
    }
  }

  rename(from: string, to: string): Promise<void> {
    return this.track(fs.promises.rename(from, to))
  }

  remove(path: string): Promise<void> {
    return this.track(fs.promises.rm(path, { force: true, recursive: true }))
  }

  fsyncFolder(folder: string): Promise<void> {
    return this.track(fsyncFolder(folder))
  }

  /** Also waits for changes that follow the current ones directly, and then ends the log's thread. */
  async idle(): Promise<void> {
    do {
      await Promise.allSettled(this.changes)
      await new Promise<void>((resolve) => setImmediate(resolve))
    } while (this.changes.size > 0)
    this.thread.end()
    this.thread = new CommitThread()
  }

  private readonly track = (change: Promise<void>): Promise<void> => {
    const forget = () => this.changes.delete(change)
    this.changes.add(change)
    change.then(forget, forget)
    return change
  }
}

/** Windows can't sync a folder. */
async function fsyncFolder(folder: string): Promise<void> {
  if (process.platform === 'win32') return
  const fd = await promisify(fs.open)(folder, 'r')
  try {
    await promisify(fs.fsync)(fd)
  } finally {
    await promisify(fs.close)(fd)
  }
}

/** Bytes of zeros that are written ahead of a file's content at a time. */
const zeros = new Uint8Array(1 << 18)

interface Write {
  readonly bytes: Uint8Array
  readonly at: number
}

type Step = Write | (() => Promise<unknown>)

/** Collects operations as steps, which `flush`, `fsync` and `close` run in order. After an error, all later steps are skipped. */
class ThreadedFile implements BackgroundFile {
  private fd = -1
  /** The end of the content. `size` is the file's length after `resize`, which leaves a sparse hole. */
  private end = 0
  private size = 0
  /** The end of the zeros that were written into that hole, so that its blocks are allocated. */
  private placed = 0
  /** The steps since the last `submit`. */
  private readonly steps: Step[] = [async () => (this.fd = await promisify(fs.open)(this.path, 'w'))]
  /** Resolves after all earlier steps. */
  private submitted = Promise.resolve()
  private error: Error | null = null

  constructor(
    private readonly path: string,
    private readonly thread: CommitThread,
    private readonly track: (change: Promise<void>) => Promise<void>,
  ) {}

  append(bytes: Uint8Array): void {
    this.steps.push({ bytes, at: this.end })
    this.end += bytes.length
    if (this.end < this.placed || this.end >= this.size) return
    // Later syncs are quicker where the disk has nothing to allocate.
    this.placed = Math.min(this.size, this.end + zeros.length)
    this.steps.push({ bytes: zeros.subarray(0, this.placed - this.end), at: this.end })
  }

  resize(size: number): void {
    this.size = size
    this.steps.push(() => promisify(fs.ftruncate)(this.fd, size))
  }

  fsyncName(): void {
    this.steps.push(() => fsyncFolder(dirname(this.path)))
  }

  flush(done: Done): void {
    void this.submit()
      .then(() => this.error)
      .then(done)
  }

  fsync(done: Done): void {
    // The last write and the fsync go to the commit thread as one job. If it declines, Node's pool does both.
    const last = typeof this.steps.at(-1) === 'object' ? (this.steps.pop() as Write) : undefined
    this.steps.push(
      () => (last && this.thread.commit(this.fd, last.bytes, last.at)) ?? this.commitInPool(last),
    )
    this.flush(done)
  }

  async close(): Promise<void> {
    await this.submit()
    const { fd } = this
    this.fd = -1
    if (fd !== -1) await this.track(new Promise((resolve) => fs.close(fd, () => resolve())))
  }

  private submit(): Promise<void> {
    const steps = this.steps.splice(0)
    return (this.submitted = this.track(this.submitted.then(() => this.run(steps))))
  }

  private async run(steps: readonly Step[]): Promise<void> {
    if (this.error !== null) return
    try {
      for (const step of steps) await (typeof step === 'function' ? step() : this.write(step))
    } catch (error) {
      this.error = error as Error
    }
  }

  private async commitInPool(last: Write | undefined): Promise<void> {
    if (last !== undefined) await this.write(last)
    await promisify(fs.fdatasync)(this.fd)
  }

  private async write({ bytes, at }: Write): Promise<void> {
    for (let done = 0; done < bytes.length;)
      done += await new Promise<number>((resolve, reject) =>
        fs.write(this.fd, bytes, done, bytes.length - done, at + done, (error, count) =>
          error === null ? resolve(count) : reject(error),
        ),
      )
  }
}
