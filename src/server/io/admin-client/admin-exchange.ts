/** One HTTP request of `admin-client.ts` to an admin server, with timeouts and progress reports. */
import type { ClientRequest, IncomingMessage } from 'node:http'
import type { Readable } from 'node:stream'
import { type ConnectionOptions, connect } from 'node:tls'
import type { Socket } from 'node:net'
import { reasonOf } from '../../storage/errors.js'
import { processing } from '../admin/signs-of-work.js'
import { createRequest, sendRequest } from '../http.js'

/** The admin server refused a command, or its answer is missing. */
export class AdminError extends Error {
  override readonly name = 'AdminError'
}

export interface AdminAddress {
  /** `http://127.0.0.1:8080`, with the path of the commands if it isn't `/commands`. */
  readonly url: string
  /** The header `Authorization`: `digest USER:PASSWORD`. */
  readonly authorization: string
  /** For HTTPS: the authorities to trust, and the certificate to show. */
  readonly tls?: ConnectionOptions
}

export interface Transfer {
  readonly timeouts?: Timeouts
  /** Called now and then. @param bytes sent or received so far; undefined while the server works */
  readonly onProgress?: ((bytes: number | undefined) => void) | undefined
}

export class Exchange {
  private hasConnected = false
  private hasAnswer = false
  private readonly request: ClientRequest
  private readonly endWatch: () => void

  /** Throws an {@link AdminError} if the server can't be reached by HTTPS. */
  static async begin(
    address: AdminAddress,
    method: string,
    command: string,
    transfer: Transfer,
  ): Promise<Exchange> {
    const { origin, pathname } = new URL(address.url)
    const commands = pathname === '/' ? '/commands' : pathname.replace(/\/$/, '')
    const ruok = new URL(`${commands}/ruok`, origin)
    const { timeouts = defaultTimeouts } = transfer
    if (ruok.protocol === 'https:') {
      // A client certificate is rejected only after connecting. A probe finds that out before the real command is sent.
      const { failure } = await probeAdmin(ruok, address.tls ?? {}, timeouts.silent)
      if (failure !== undefined) throw unreachable(origin, failure)
    }
    return new Exchange(address, method, new URL(`${commands}/${command}`, origin), ruok, timeouts, transfer)
  }

  private constructor(
    { authorization, tls = {} }: AdminAddress,
    method: string,
    private readonly target: URL,
    private readonly ruok: URL,
    private readonly timeouts: Timeouts,
    { onProgress }: Transfer,
  ) {
    const isSecure = target.protocol === 'https:'
    const headers = { authorization, 'content-type': 'application/octet-stream', prefer: processing }
    this.request = createRequest(target, { ...tls, method, headers, agent: false })
    this.request.on('socket', (socket) =>
      socket.once(isSecure ? 'secureConnect' : 'connect', () => (this.hasConnected = true)),
    )
    this.endWatch = watchOver(this.request, ruok, tls, timeouts, (bytes) =>
      onProgress?.(this.request.writableFinished && !this.hasAnswer ? undefined : bytes),
    )
  }

  get origin(): string {
    return this.target.origin
  }

  /** Whether the server may have the whole request. */
  get isSent(): boolean {
    return this.request.writableEnded
  }

  answer(body?: Readable): Promise<IncomingMessage> {
    this.request.on('response', () => (this.hasAnswer = true))
    return sendRequest(this.request, body)
  }

  /** The error for a request that was never handled; undefined if it may have been. */
  async unhandled(error: unknown): Promise<AdminError | undefined> {
    const { origin } = this
    if (!this.hasConnected) return unreachable(origin, error)
    const timeout = Math.min(5000, this.timeouts.silent)
    if (this.hasAnswer || !(await needsHttps(this.ruok, timeout))) return undefined
    return new AdminError(`${origin} takes HTTPS only. Name it with https://`)
  }

  end(): void {
    this.endWatch()
    this.request.destroy()
  }
}

/** The error for a failure to connect. */
function unreachable(origin: string, error: unknown): AdminError {
  const reason = reasonOf(error)
  const hint = hints.find(([pattern]) => pattern.test(reason))?.[1]
  const isSecure = origin.startsWith('https:')
  const isClosed = (error as NodeJS.ErrnoException).code === 'ECONNREFUSED'
  const advice = isClosed ? switchOn : isSecure ? hint : undefined
  return new AdminError(`${origin} does not answer: ${reason}${advice === undefined ? '' : `. ${advice}`}`)
}

const switchOn =
  'A server listens there only with admin.enableServer=true in its zoo.cfg, or with zoospec serve --admin-port'

/** What to do about an error of TLS. */
const hints: readonly (readonly [RegExp, string])[] = [
  [/self.signed|issuer|unable to (verify|get)/i, 'Name the authority of its certificate with --cacert'],
  [/wrong version number|packet length/i, 'It takes HTTP: name it with http://'],
  [/hang up|ECONNRESET|alert/i, 'If it demands a certificate, name one that it accepts with --cert'],
]

// The watchdog: aborts a request to a dead server, but waits for one that is busy.

/** In milliseconds. */
interface Timeouts {
  /** The limit for a connection without traffic, if probes fail too, or the server is known to send `102 Processing`. */
  readonly silent: number
  /** The limit if probes succeed, but the server sends no `102 Processing`, like Apache's. */
  readonly working: number
}

const defaultTimeouts: Timeouts = { silent: 60_000, working: 600_000 }

/** Polls a request's traffic, and probes `ruok` while there is none. `onProbe` gets the byte count. Returns a stop function. */
function watchOver(
  request: ClientRequest,
  ruok: URL,
  tls: ConnectionOptions,
  { silent, working }: Timeouts,
  onProbe: (bytes: number) => void,
): () => void {
  const pause = Math.min(5000, silent / 4)
  let socket: Socket | undefined
  let bytes = 0
  // Milliseconds without traffic, and without a probe's answer. They add up intervals, so a pause of this process doesn't count.
  let [quiet, unanswered] = [0, 0]
  let showsWork = false
  const probes = new AbortController()
  request.on('socket', (found) => {
    socket = found
    // The system notices a machine that is switched off.
    found.setKeepAlive(true, 10_000)
  })
  const end = (limit: number) =>
    request.destroy(new Error(`no network activity for ${Math.round(limit / 1000)} s`))
  const timer = setInterval(() => {
    const total = (socket?.bytesRead ?? 0) + (socket?.bytesWritten ?? 0) - (socket?.writableLength ?? 0)
    onProbe(total)
    ;[quiet, unanswered] = total === bytes ? [quiet + pause, unanswered + pause] : [0, 0]
    bytes = total
    if (quiet >= silent && (showsWork || unanswered >= silent)) end(silent)
    else if (quiet >= working) end(working)
    else if (quiet >= pause)
      void probeAdmin(ruok, tls, silent, probes.signal).then((probe) => {
        if (probe.failure !== undefined) return
        unanswered = 0
        showsWork = probe.showsWork
      })
  }, pause)
  return () => {
    clearInterval(timer)
    probes.abort()
  }
}

// Asks an admin server for a sign of life, beside a command that takes long or has failed.

interface Probe {
  /** Why there is no answer; undefined if there is any. */
  readonly failure: Error | undefined
  /** Whether the server sends `102 Processing` during long commands. If so, a silent connection is dead. */
  readonly showsWork: boolean
}

/** @param url a command that every server answers @param timeout in milliseconds */
async function probeAdmin(
  url: URL,
  tls: ConnectionOptions,
  timeout: number,
  signal?: AbortSignal,
): Promise<Probe> {
  const options = { ...tls, agent: false, headers: { prefer: processing }, ...(signal && { signal }) }
  const request = createRequest(url, options)
  const giveUp = () => request.destroy(new Error(`no answer for ${Math.round(timeout / 1000)} s`))
  const timer = setTimeout(giveUp, timeout)
  try {
    const { headers } = (await sendRequest(request)).resume()
    return { failure: undefined, showsWork: headers['preference-applied'] === processing }
  } catch (failure) {
    return { failure: failure as Error, showsWork: false }
  } finally {
    clearTimeout(timer)
  }
}

/** Whether a port that closes connections without an answer takes HTTPS only. It has got no request by HTTP then. */
async function needsHttps(url: URL, timeout: number): Promise<boolean> {
  if (url.protocol === 'https:' || (await probeAdmin(url, {}, timeout)).failure === undefined) return false
  return new Promise((resolve) => {
    const host = url.hostname.replace(/^\[|\]$/g, '')
    // Nothing is sent: any certificate shows that it is TLS.
    const socket = connect({ host, port: Number(url.port || 80), rejectUnauthorized: false })
    const end = (result: boolean) => {
      socket.destroy()
      resolve(result)
    }
    socket.setTimeout(timeout, () => end(false))
    socket.on('secureConnect', () => end(true)).on('error', () => end(false))
  })
}
