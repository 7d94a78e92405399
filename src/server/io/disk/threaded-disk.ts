/** This machine's disk, used from other threads: Node's pool, and a {@link CommitThread} for a busy log. */
import fs from 'node:fs'
import { dirname } from 'node:path'
import { promisify } from 'node:util'
import { setImmediate } from '../../../base/io/real-time.js'
import type { BackgroundDisk, BackgroundFile, DiskCallback } from '../../storage/disk.js'
import { blockSize, CommitThread, type OpenFile } from './commit-thread.js'
import { createFile, rethrowWithOwner } from './file-owners.js'

export class ThreadedDisk implements BackgroundDisk {
  private readonly changes = new Set<Promise<void>>()
  private thread = new CommitThread()

  create(file: string): BackgroundFile {
    return new ThreadedFile(file, this.thread, this.track)
  }

  list(folder: string): Promise<readonly string[]> {
    return fs.promises.readdir(folder).catch(rethrowWithOwner)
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
    const handle = await fs.promises.open(file, 'r').catch(rethrowWithOwner)
    try {
      const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafeSlow(length), 0, length, from)
      return buffer.subarray(0, bytesRead)
    } finally {
      await handle.close()
    }
  }

  rename(from: string, to: string): Promise<void> {
    return this.track(fs.promises.rename(from, to).catch(rethrowWithOwner))
  }

  remove(path: string): Promise<void> {
    return this.track(fs.promises.rm(path, { force: true, recursive: true }).catch(rethrowWithOwner))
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

const zeros = new Uint8Array(blockSize)
const roundUp = (offset: number): number => Math.ceil(offset / blockSize) * blockSize

type Step = () => Promise<unknown>

/** Collects operations as steps, which `flush`, `fsync` and `close` run in order. After an error, all later steps are skipped. */
class ThreadedFile implements BackgroundFile, OpenFile {
  fd = -1
  end = 0
  size = 0
  /** The steps since the last `submit`. */
  private readonly steps: Step[] = [async () => (this.fd = await createFile(this.path))]
  /** Resolves after all earlier steps. */
  private submitted = Promise.resolve()
  private unfinishedSubmits = 0
  /** The newest commit, while the thread has it. Later steps wait for it. */
  private lastCommit: { onDone: (() => void) | undefined } | undefined
  private error: Error | null = null

  constructor(
    private readonly path: string,
    private readonly thread: CommitThread,
    private readonly track: (change: Promise<void>) => Promise<void>,
  ) {}

  append(bytes: Uint8Array): void {
    const at = this.end
    const end = (this.end += bytes.length)
    this.steps.push(() => this.write(bytes, at))
    const ahead = Math.min(roundUp(end), this.size) - end
    if (end > roundUp(at) && ahead > 0) this.steps.push(() => this.write(zeros.subarray(0, ahead), end))
  }

  commit(bytes: Uint8Array, done: DiskCallback): boolean {
    if (this.steps.length > 0 || this.unfinishedSubmits > 0 || this.error !== null) return false
    const commit: ThreadedFile['lastCommit'] = { onDone: undefined }
    const isTaken = this.thread.commit(this, bytes, (error) => {
      this.error = error
      if (this.lastCommit === commit) this.lastCommit = undefined
      commit.onDone?.()
      done(error)
    })
    if (!isTaken) return false
    this.lastCommit = commit
    this.end += bytes.length
    return true
  }

  resize(size: number): void {
    this.size = size
    this.steps.push(() => promisify(fs.ftruncate)(this.fd, size))
  }

  fsyncName(): void {
    this.steps.push(() => fsyncFolder(dirname(this.path)))
  }

  flush(done: DiskCallback): void {
    void this.submit()
      .then(() => this.error)
      .then(done)
  }

  fsync(done: DiskCallback): void {
    this.steps.push(() => promisify(fs.fdatasync)(this.fd))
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
    this.unfinishedSubmits++
    return (this.submitted = this.track(this.submitted.then(() => this.run(steps))))
  }

  private async run(steps: readonly Step[]): Promise<void> {
    const { lastCommit } = this
    if (lastCommit !== undefined) await new Promise<void>((resolve) => (lastCommit.onDone = resolve))
    try {
      if (this.error === null) for (const step of steps) await step()
    } catch (error) {
      this.error = error as Error
    }
    this.unfinishedSubmits--
  }

  private async write(bytes: Uint8Array, at: number): Promise<void> {
    for (let done = 0; done < bytes.length;)
      done += await new Promise<number>((resolve, reject) =>
        fs.write(this.fd, bytes, done, bytes.length - done, at + done, (error, count) =>
          error === null ? resolve(count) : reject(error),
        ),
      )
  }
}
