/** Implements `Client.retry`: repeats a call after transient errors, with randomized backoff, unless a write could take effect twice. */
import type { Ask, Call, RetryOptions } from './client-types.js'
import { hadNoEffect, wasNeverSent } from './session/lost-writes.js'
import { orAborted } from './or-aborted.js'
import { ZooKeeperError } from './zookeeper-error.js'

interface RetryHost {
  isClosed(): boolean
  readonly ask: Ask
  /** Waits for a random time. @param longest milliseconds */
  pause(longest: number): Promise<void>
}

const maxPause = 1000

/** The server has refused the request, and another server, or the same one later, may take it. */
const transientCodes: ReadonlySet<string> = new Set([
  'ThrottledOp',
  'SessionMoved',
  'NotReadOnly',
  'ReconfigInProgress',
])
const losses: ReadonlySet<string> = new Set(['ConnectionLoss', 'SessionExpired'])

export async function retry<Result>(
  host: RetryHost,
  call: (options: Call) => Promise<Result>,
  { signal, idempotent = false }: RetryOptions,
): Promise<Result> {
  /** Whether an earlier attempt may have taken effect. */
  let isUncertain = false
  for (let attempt = 0; ; attempt++) {
    signal?.throwIfAborted()
    try {
      return await orAborted((async () => call({ signal }))(), signal)
    } catch (error) {
      if (signal?.aborted === true || !(error instanceof ZooKeeperError)) throw error
      const isLost = error.effect === 'unknown' && losses.has(error.code)
      // Repeat a call that certainly had no effect. One whose reply was lost, and that may have had one, must be `idempotent`.
      const isHarmless =
        !host.isClosed() &&
        (isLost ? await hadNoEffect(host.ask, error) : transientCodes.has(error.code) || wasNeverSent(error))
      if (!isHarmless && (host.isClosed() || !isLost || !idempotent))
        throw isUncertain ? afterUncertainty(error) : error
      isUncertain ||= !isHarmless
    }
    await orAborted(host.pause(Math.min(maxPause, 50 * 2 ** attempt)), signal)
  }
}

/** Marks an error's effect as unknown: `NodeExists`, for example, may be caused by the earlier attempt's success. */
function afterUncertainty(cause: ZooKeeperError): ZooKeeperError {
  const hint = 'an earlier attempt may have taken effect'
  return new ZooKeeperError(cause.code, 'retry', { path: cause.path, effect: 'unknown', hint, cause })
}
