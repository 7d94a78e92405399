/** Wraps a client's request in a promise, which resolves to its result or rejects with the server's error (CLIENT-44). */
import { errorName, type Reply, type Request, type Result } from '../../spec/vocabulary/index.js'
import { withJson } from './json.js'
import { onAbort } from './or-aborted.js'
import type { QueuedRequest } from './session/request-queue.js'
import type { SessionConnection } from './session/session-connection.js'
import { hasCode, ZooKeeperError } from './zookeeper-error.js'

/** Rejects with the signal's reason when it aborts; a request that was sent may take effect all the same. */
export async function resultOf(
  connection: SessionConnection,
  question: Omit<QueuedRequest, 'done'>,
  signal?: AbortSignal,
): Promise<Result> {
  signal?.throwIfAborted()
  // Errors are made here, so that their stacks show who asked.
  const { err, result } = await replyTo(connection, question, signal)
  if (err !== 0) throw failureOf(err, question.operation, question.path, question.request.op)
  if ('stat' in result!) withJson(result.stat)
  return result!
}

function replyTo(
  connection: SessionConnection,
  { operation, path, request, isMarked }: Omit<QueuedRequest, 'done'>,
  signal: AbortSignal | undefined,
): Promise<Reply> {
  return new Promise((resolve, reject) => {
    let ended: (() => void) | undefined
    const done = (outcome: Reply | ZooKeeperError): void => {
      ended?.()
      if (outcome instanceof ZooKeeperError) reject(outcome)
      else resolve(outcome)
    }
    const queuedRequest: QueuedRequest = { operation, path, request, isMarked, done }
    if (signal !== undefined)
      ended = onAbort(signal, () => {
        connection.cancel(queuedRequest)
        reject(signal.reason as Error)
      })
    connection.ask(queuedRequest)
  })
}

export function failureOf(
  err: number,
  operation: string,
  path: string | undefined,
  op: Request['op'],
): ZooKeeperError {
  const code = errorName(err)
  if (code === undefined) return new ZooKeeperError('Unknown', operation, { path, hint: `error ${err}` })
  const hint = code === 'Unimplemented' ? `the server doesn't offer ${op}` : undefined
  return new ZooKeeperError(code, operation, { path, hint })
}

/** Null if there is no such znode. */
export async function orNull<T>(read: Promise<T>): Promise<T | null> {
  try {
    return await read
  } catch (error) {
    if (hasCode(error, 'NoNode')) return null
    throw error
  }
}
