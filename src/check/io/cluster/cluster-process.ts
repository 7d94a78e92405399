/** The message loop of a worker process in `check --cluster`. After a failure, the coordinator restarts the search as a new "attempt". */
import { randomUUID } from 'node:crypto'
import { setImmediate } from 'node:timers/promises'
import type { ClusterMessage, Mailboxes, ClusterTask } from '../../cluster/cluster-messages.js'
import type { ClusterPart } from '../../cluster/cluster-part.js'
import { InputError } from '../../model/input-error.js'
import { standingIn } from '../checkpoint-files.js'
import { memoryTaken } from '../memory.js'
import {
  type Attempt,
  checkpointFolders,
  type TaskMessage,
  PartTasks,
  type ProcessOptions,
} from './part-tasks.js'

/** How a run has ended. */
export interface RunEnd {
  readonly verdict: string
  readonly code: number
}

type MessageOf<Kind extends ClusterMessage['kind']> = Extract<ClusterMessage, { kind: Kind }>

const progressEvery = 1000
/** Another attempt has begun, or the run is over. */
class AttemptEndedError extends Error {}

export class ClusterProcess {
  private readonly id = randomUUID()
  /** The coordinator's order to begin an attempt, until `attempt` consumes it. */
  private begun: MessageOf<'begin'> | null = null
  private over: MessageOf<'over'> | null = null
  private failure: Error | null = null
  /** Whether the attempt must be abandoned: messages may be lost, or the coordinator has started a new roll call. */
  private isCutOff = false
  /** The id of the current attempt; '' between attempts. Messages with another id are dropped. */
  private run = ''
  /** The inbox, by step. The coordinator sends one task for each step, and numbers them from 0. */
  private readonly steps = new Map<number, TaskMessage[]>()
  private wake: () => void = () => {}
  private part: ClusterPart | undefined
  /** The time of the last progress report. `waited` has the idle milliseconds since then. */
  private reportedAt = performance.now()
  private waited = 0
  private waitedInAll = 0

  constructor(
    private readonly mail: Mailboxes,
    private readonly options: ProcessOptions,
  ) {}

  /**
   * Takes part until the coordinator ends the run. Throws an {@link InputError} if it is refused.
   * @returns null if the signal interrupts it
   */
  async takePart(): Promise<RunEnd | null> {
    const stop = await this.mail.receive(this.options.number, (message) => this.take(message))
    const { signal } = this.options
    const leave = () => this.wake()
    signal?.addEventListener('abort', leave)
    this.mail.onLoss(() => {
      this.leaveAttempt()
      this.sayHello('')
    })
    this.mail.onFailure((error) => {
      this.failure = error
      this.wake()
    })
    this.sayHello('')
    try {
      for (;;)
        try {
          while (this.begun === null) await this.waitForMessage()
          await this.attempt(this.begun)
        } catch (error) {
          if (!(error instanceof AttemptEndedError)) throw error
          this.isCutOff = false
          if (this.over !== null) return this.over
          if (signal?.aborted) return null
        }
    } finally {
      signal?.removeEventListener('abort', leave)
      stop()
    }
  }

  private take(message: ClusterMessage): void {
    switch (message.kind) {
      case 'join':
        // A later checkpoint of this attempt could not be resumed.
        this.leaveAttempt()
        this.sayHello(message.call)
        break
      case 'refused':
        if (message.process === this.id) this.failure = new InputError(message.why)
        break
      case 'begin':
        this.begun = message
        this.run = message.run
        this.steps.clear()
        break
      case 'over':
        if (message.run === this.run) this.over = message
        break
      case 'task':
      case 'states':
      case 'ints':
      case 'end':
        if (message.run === this.run) {
          const own = this.steps.get(message.step) ?? []
          this.steps.set(message.step, own)
          own.push(message)
        }
        break
      default: // for the coordinator
    }
    this.wake()
  }

  private leaveAttempt(): void {
    this.run = ''
    this.begun = null
    this.isCutOff = true
    this.wake()
  }

  /** Announces this process and the depths of its checkpoints. `call` is the id of the roll call that it answers, or ''. */
  private sayHello(call: string): void {
    const { number, identity } = this.options
    const folders = checkpointFolders(this.options)
    const saved = folders.flatMap((folder) => standingIn(folder)?.levels.length ?? [])
    const standing = { identity, saves: folders.length > 0, saved }
    this.mail.send('coordinator', { kind: 'hello', part: number, call, process: this.id, ...standing })
  }

  private async attempt({ processes, from }: MessageOf<'begin'>): Promise<void> {
    this.begun = null
    if (processes[this.options.number] !== this.id)
      throw new InputError(
        `another process is part ${this.options.number + 1} of ${this.options.of} too; give each its own --shard`,
      )
    const tasks = await PartTasks.begin(this.options, from)
    this.part = tasks.part
    const waitedBefore = this.waitedInAll
    const attempt: Attempt = {
      run: this.run,
      mail: this.mail,
      arrived: (step) => this.arrived(step),
      woken: (milliseconds) => this.waitForMessage(milliseconds),
      waited: () => this.waitedInAll - waitedBefore,
      worked: async () => {
        this.tellProgress()
        await setImmediate()
        this.checkInterruption()
      },
    }
    for (let step = 0; ; step++) {
      const task = await this.taskOf(step)
      const result = await tasks.carryOut(task, step, attempt)
      this.steps.delete(step)
      const { generated, distinct } = tasks.part
      this.mail.send('coordinator', {
        kind: 'result',
        run: this.run,
        step,
        part: this.options.number,
        result: { left: 0, findings: [], generated, distinct, ...result },
      })
    }
  }

  private async taskOf(step: number): Promise<ClusterTask> {
    for (;;) {
      const found = this.steps.get(step)?.find((message) => message.kind === 'task')
      if (found !== undefined) return found.task
      await this.waitForMessage()
    }
  }

  /** Removes and returns the messages that have arrived for a step. */
  private arrived(step: number): readonly TaskMessage[] {
    const messages = this.steps.get(step) ?? []
    this.steps.set(step, [])
    return messages
  }

  private tellProgress(): void {
    const now = performance.now()
    const span = now - this.reportedAt
    if (span < progressEvery) return
    const { generated, distinct } = this.part!
    const waiting = this.waited / span
    this.reportedAt = now
    this.waited = 0
    const progress = { generated, distinct, waiting, bytes: memoryTaken() }
    this.mail.send('coordinator', { kind: 'progress', run: this.run, part: this.options.number, progress })
    this.options.onProgress?.(progress)
  }

  /** Waits for a message or a timeout. */
  private async waitForMessage(milliseconds = progressEvery): Promise<void> {
    this.checkInterruption()
    const began = performance.now()
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, milliseconds)
      this.wake = () => {
        clearTimeout(timer)
        resolve()
      }
    })
    const waited = performance.now() - began
    this.waited += waited
    this.waitedInAll += waited
    if (this.run !== '' && this.begun === null && this.over === null) this.tellProgress()
    this.checkInterruption()
  }

  private checkInterruption(): void {
    if (this.failure !== null) throw this.failure
    const isBegunAgain = this.begun !== null && this.part !== undefined
    if (this.isCutOff || isBegunAgain || this.over !== null || this.options.signal?.aborted)
      throw new AttemptEndedError()
  }
}
