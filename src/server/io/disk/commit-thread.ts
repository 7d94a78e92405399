/**
 * A thread that writes and fsyncs in one trip. Node's pool needs two, and the fsync would wait for the event loop in between.
 * A thread costs about 10 MB, so it starts only once the log is in steady use.
 */
import { Worker } from 'node:worker_threads'

const commitsBeforeStart = 256
const maxBytes = 1 << 18

/** The thread's program is text, so that it survives any bundler. It reports its start, and the result of each commit. */
const program = `
const { fdatasyncSync, writeSync } = require('node:fs')
const { parentPort, workerData: { signal, request, bytes } } = require('node:worker_threads')
parentPort.postMessage(null)
for (;;) {
  while (Atomics.exchange(signal, 0, 0) === 0) Atomics.wait(signal, 0, 0)
  const [fd, length, at] = request
  try {
    for (let done = 0; done < length; ) done += writeSync(fd, bytes, done, length - done, at + done)
    fdatasyncSync(fd)
    parentPort.postMessage(null)
  } catch (error) {
    parentPort.postMessage({ ...error, message: error.message })
  }
}`

const createShared = () => ({
  signal: new Int32Array(new SharedArrayBuffer(4)),
  request: new Float64Array(new SharedArrayBuffer(3 * 8)),
  bytes: new Uint8Array(new SharedArrayBuffer(maxBytes)),
})

export class CommitThread {
  private commits = 0
  private running: { readonly worker: Worker; readonly shared: ReturnType<typeof createShared> } | undefined
  private isFree = false
  private current: { resolve(): void; reject(error: Error): void } | undefined

  /** Writes bytes at an offset, and fsyncs the file. @returns undefined, with nothing done, if the thread can't take them */
  commit(fd: number, bytes: Uint8Array, at: number): Promise<void> | undefined {
    if (bytes.length > maxBytes) return undefined
    if (++this.commits === commitsBeforeStart) this.start()
    if (this.running === undefined || !this.isFree) return undefined
    const { worker, shared } = this.running
    this.isFree = false
    shared.bytes.set(bytes)
    shared.request.set([fd, bytes.length, at])
    Atomics.store(shared.signal, 0, 1)
    Atomics.notify(shared.signal, 0)
    worker.ref()
    return new Promise((resolve, reject) => (this.current = { resolve, reject }))
  }

  /** No commit may be under way. */
  end(): void {
    void this.running?.worker.terminate()
    this.running = undefined
  }

  private start(): void {
    try {
      const shared = createShared()
      // The thread loads none of the process's preloads, and leaves its standard streams alone.
      const apart = { execArgv: [], env: {}, stdout: true, stderr: true }
      const resourceLimits = { maxYoungGenerationSizeMb: 1, codeRangeSizeMb: 8 }
      const worker = new Worker(program, { eval: true, workerData: shared, resourceLimits, ...apart })
      worker.on('message', this.answered)
      worker.on('error', (error: Error) => {
        this.running = undefined
        this.current?.reject(error)
      })
      worker.unref()
      this.running = { worker, shared }
    } catch {
      // Where threads are forbidden, the pool continues.
    }
  }

  private readonly answered = (failure: { readonly message: string } | null): void => {
    this.isFree = true
    this.running?.worker.unref()
    if (failure === null) this.current?.resolve()
    else this.current?.reject(Object.assign(new Error(failure.message), failure))
  }
}
