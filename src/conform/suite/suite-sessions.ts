/** Opens and closes the conformance suite's own sessions, which it uses for setup, probes and teardown. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from '../../client/recording-client.js'
import { defaultReplyTimeout } from './ask-within.js'
import { UnusableTarget } from '../io/unusable-target.js'
import { type Address, openTo } from './target/target.js'
import { succeeds, withLimit } from './with-limit.js'
import { codeOf } from './oracle/failure-code.js'

/** A start may take this many times as long as an answer. */
export const startLimit = 6

interface StartupOptions {
  /** Whether to stop retrying. */
  readonly hasEnded?: () => boolean
  /** Time limit for answers, in milliseconds. */
  readonly replyTimeout?: number
  /** Time limit for a new session, in milliseconds. */
  readonly limit?: number
  /** Whether to retry after the session id 0, with which some members answer while they have no leader. */
  readonly needsId?: boolean
  readonly signal?: AbortSignal | undefined
}

/** Opens a session on a server that has just been started. Throws {@link UnusableTarget} if that fails for a long time. */
export async function connectWhenReady(
  address: Address,
  {
    hasEnded = () => false,
    replyTimeout = defaultReplyTimeout,
    limit = startLimit * replyTimeout,
    needsId = false,
    signal,
  }: StartupOptions = {},
): Promise<Client> {
  const until = performance.now() + limit
  for (;;) {
    try {
      const client = await connect(address, 40_000, Math.max(1000, replyTimeout / 10)) // Apache's server may never answer a handshake that comes while it starts
      if (!needsId || client.sessionId !== 0n) return client
      client.destroy()
      throw new NoSession(
        'handshake-refused',
        `${address.host}:${address.port} answers with the session id 0`,
      )
    } catch (error) {
      const isOver = hasEnded() || performance.now() > until || signal?.aborted === true
      if (!(error instanceof UnusableTarget) || isOver) throw error
      await sleep(50)
    }
  }
}

/** A case can fail for this reason, so it has a code. */
class NoSession extends UnusableTarget {
  constructor(
    readonly code: string,
    why: string,
  ) {
    super(why)
  }
}

/** Throws {@link UnusableTarget} with the reason if no session can be opened. */
export async function connect(
  address: Address,
  timeOut = 10_000,
  limit = defaultReplyTimeout / 2,
): Promise<Client> {
  const where = `${address.host}:${address.port}`
  const refused = (code: string, why: string) => new NoSession(code, `${where} ${why}`)
  const opened = openTo(address)
  const client = await withLimit(opened, limit).catch((error: unknown) => {
    throw new NoSession(codeOf(error), `${where}: ${error instanceof Error ? error.message : String(error)}`)
  })
  if (client === undefined) {
    void opened.then((late) => late.destroy()).catch(() => {})
    throw refused('no-connection', `accepts no connection within ${limit / 1000} s`)
  }
  const response = await withLimit(
    client.greet({ timeOut }).catch((error: Error) => error),
    limit,
  )
  if (response !== undefined && !(response instanceof Error) && response.timeOut > 0) return client
  client.destroy()
  const [code, why] =
    response === undefined
      ? ['handshake-unanswered', `the handshake is not answered within ${limit / 1000} s`]
      : response instanceof Error
        ? [`handshake-failed ${response.name}`, response.message]
        : ['handshake-refused', 'the handshake is refused, with a timeout of 0']
  throw refused(code, `creates no session: ${why}. Is it a ZooKeeper server, and is it ready?`)
}

/**
 * Closes a session during the clean-up. Only cases test that the server closes the connection, so this waits for the reply.
 * @param limit the time limit for the reply, in milliseconds
 */
export async function endSession(client: Client, limit: number): Promise<void> {
  if (!client.isClosed) await withLimit(succeeds(client.request({ op: 'closeSession' })), limit)
  await withLimit(client.closed, closeDelay)
  client.destroy()
}

/** Most servers close within this many milliseconds after their reply, and then no longer count the connection. */
const closeDelay = 10

/** Closes a session of the suite itself. */
export const disconnect = (client: Client): Promise<void> => endSession(client, 1000)
