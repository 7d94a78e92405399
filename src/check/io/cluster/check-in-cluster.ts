/** The entry point of distributed model checking (`zoospec check --cluster`): connects to Redis, and runs this process's share. */
import { accessSync, constants, mkdirSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { CheckResult } from '../../engine/check-result.js'
import type { Identity } from '../../engine/checkpoint-format.js'
import { InputError } from '../../model/input-error.js'
import type { ModelRequest } from '../../model/counterexample.js'
import type { Space } from '../../model/space.js'
import type { Shard } from '../../../base/shards/shard.js'
import { memoryLimitOfMachine } from '../memory.js'
import { spaceOf } from '../requested-space.js'
import { digestsOf } from '../source-digest.js'
import type { Mailboxes } from '../../cluster/cluster-messages.js'
import { ClusterProcess, type RunEnd } from './cluster-process.js'
import { Coordinator, type CoordinatorOptions } from './coordinator.js'
import { redisMailboxes } from './redis-mailboxes.js'

/** Milliseconds to wait for the delivery of the final message. */
const shutdownTimeout = 5000

export interface ClusterOptions extends Pick<
  CoordinatorOptions,
  'maxDepth' | 'maxStates' | 'maxViolations' | 'signal' | 'onProgress'
> {
  readonly url: string
  readonly shard: Shard
  /** The most bytes that this process may take; most of the machine's by default. */
  readonly memoryLimit?: number | undefined
  readonly checkpoint?: string | undefined
  /** Prints what the run is waiting for. */
  tell(text: string): void
  /** Called about once a second with this process's own progress. */
  tellOwn?(progress: { readonly distinct: number; readonly waiting: number }): void
}

export type ClusterRun =
  /** The first process has the result. Its `end` sends the verdict and the exit code to the others. */
  | { readonly result: CheckResult; end(code: number): Promise<void> }
  /** The other processes receive that verdict; null if they were interrupted before. */
  | { readonly heard: RunEnd | null }

/** The first process coordinates, beside its part of the states. Throws an `InputError` if it can't take part. */
export async function checkInCluster(request: ModelRequest, options: ClusterOptions): Promise<ClusterRun> {
  const { url, shard, checkpoint, memoryLimit = memoryLimitOfMachine(), maxViolations, signal } = options
  const [number, of] = [shard.number - 1, shard.of]
  if (checkpoint !== undefined) requireFolder(checkpoint)
  const space = await spaceOf(request)
  const identity = identityOf(request, space, options)
  const mail = await redisMailboxes(url)
  /** Part 1 sends the final verdict, so the user's signal doesn't interrupt it. */
  const leaving = new AbortController()
  const process = new ClusterProcess(mail, {
    number,
    of,
    identity,
    maxViolations,
    memoryLimit,
    checkpoint,
    signal: number === 0 || signal === undefined ? leaving.signal : signal,
    makeSpace: () => spaceOf(request),
    onProgress: (progress) => options.tellOwn?.(progress),
  })
  const stopTelling = tellAbsent(mail, of, options.tell)
  const close = async () => {
    stopTelling()
    leaving.abort()
    await mail.close()
  }
  if (number > 0)
    try {
      return { heard: await process.takePart() }
    } finally {
      await close()
    }
  const coordinator = new Coordinator(mail, {
    ...options,
    of,
    request,
    identity,
    space,
    saves: checkpoint !== undefined,
  })
  const part = process.takePart()
  part.catch((error: Error) => coordinator.fail(error))
  const result = await coordinator.coordinate().catch(async (error: unknown) => {
    await close()
    throw error
  })
  stopTelling()
  return {
    result,
    async end(code) {
      coordinator.end(result.verdict, code)
      // This process's own worker also gets the verdict through Redis. The timeout covers an unreachable server.
      await Promise.race([part, sleep(shutdownTimeout, undefined, { ref: false })])
      await close()
    },
  }
}

/** A folder that can't be written would end the run at its first checkpoint. */
function requireFolder(path: string): void {
  try {
    mkdirSync(path, { recursive: true })
    accessSync(path, constants.W_OK)
  } catch (error) {
    throw new InputError(`--checkpoint: ${path} can't be written: ${(error as Error).message}`)
  }
}

/** What all processes of a run must share. */
function identityOf(request: ModelRequest, space: Space, { shard, maxViolations }: ClusterOptions): Identity {
  return {
    request,
    files: digestsOf(request),
    space: `${space.plain.name}, ${space.slots} slots, ${shard.of} parts, ${maxViolations} max-violations`,
    reductions: space.reductions,
    fingerprintBits: 32,
  }
}

/** Milliseconds between two polls, and the number of polls until a message is repeated. */
const [pollEvery, toldEvery] = [5000, 12]

/**
 * Tells people what a run waits for: processes that were not started or have ended, or the Redis server.
 * @returns a function that ends it
 */
export function tellAbsent(
  mail: Pick<Mailboxes, 'absent'>,
  of: number,
  tell: (text: string) => void,
  interval = pollEvery,
): () => void {
  let told = ''
  let polls = 0
  const poll = async (): Promise<void> => {
    const absent = await mail.absent(of)
    const text = absent.join(', ')
    if (text === told && ++polls < toldEvery) return
    told = text
    polls = 0
    if (text === '') return
    const isPart = text.startsWith('part')
    tell(`waiting for ${text}${isPart ? ` of ${of}: start it with the same command and its --shard` : ''}`)
  }
  const timer = setInterval(() => void poll().catch(() => {}), interval)
  return () => clearInterval(timer)
}
