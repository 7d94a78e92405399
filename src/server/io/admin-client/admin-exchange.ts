/** One command to an admin server, and the watch over it. */
import { request as http, type ClientRequest, type IncomingMessage } from 'node:http'
import { request as https } from 'node:https'
import type { Readable } from 'node:stream'
import type { ConnectionOptions } from 'node:tls'
import { reasonOf } from '../../storage/errors.js'
import { needsHttps, probeAdmin } from './ask-signs-of-work.js'
import { type Patience, usualPatience, watchOver } from './admin-silence.js'
import { processing } from '../admin/signs-of-work.js'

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
  readonly patience?: Patience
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
    const { patience = usualPatience } = transfer
    if (ruok.protocol === 'https:') {
      // A server refuses a certificate after the client has connected. With this, it is certain that it got no command.
      const { failure } = await probeAdmin(ruok, address.tls ?? {}, patience.silent)
      if (failure !== undefined) throw unreachable(origin, failure)
    }
    return new Exchange(address, method, new URL(`${commands}/${command}`, origin), ruok, patience, transfer)
  }

  private constructor(
    { authorization, tls = {} }: AdminAddress,
    method: string,
    private readonly target: URL,
    private readonly ruok: URL,
    private readonly patience: Patience,
    { onProgress }: Transfer,
  ) {
    const isSecure = target.protocol === 'https:'
    const headers = { authorization, 'content-type': 'application/octet-stream', prefer: processing }
    this.request = (isSecure ? https : http)(target, { ...tls, method, headers, agent: false })
    this.request.on('socket', (socket) =>
      socket.once(isSecure ? 'secureConnect' : 'connect', () => (this.hasConnected = true)),
    )
    this.endWatch = watchOver(this.request, ruok, tls, patience, (bytes) =>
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
    const { request } = this
    return new Promise((resolve, reject) => {
      request.on('response', (answer) => {
        this.hasAnswer = true
        resolve(answer)
      })
      request.on('error', reject)
      if (body === undefined) return void request.end()
      body.on('error', (error) => request.destroy(error))
      body.pipe(request)
    })
  }

  /** The error for a request that was never handled; undefined if it may have been. */
  async unhandled(error: unknown): Promise<AdminError | undefined> {
    const { origin } = this
    if (!this.hasConnected) return unreachable(origin, error)
    const timeout = Math.min(5000, this.patience.silent)
    if (this.hasAnswer || !(await needsHttps(this.ruok, timeout))) return undefined
    return new AdminError(`${origin} takes HTTPS only. Name it with https://`)
  }

  end(): void {
    this.endWatch()
    this.request.destroy()
  }
}

/** The error of a connection that there never was. */
function unreachable(origin: string, error: unknown): AdminError {
  const reason = reasonOf(error)
  const hint = hints.find(([pattern]) => pattern.test(reason))?.[1]
  const isSecure = origin.startsWith('https:')
  return new AdminError(`${origin} does not answer: ${reason}${isSecure && hint ? `. ${hint}` : ''}`)
}

/** What to do about an error of TLS. */
const hints: readonly (readonly [RegExp, string])[] = [
  [/self.signed|issuer|unable to (verify|get)/i, 'Name the authority of its certificate with --cacert'],
  [/wrong version number|packet length/i, 'It takes HTTP: name it with http://'],
  [/hang up|ECONNRESET|alert/i, 'If it demands a certificate, name one that it accepts with --cert'],
]
