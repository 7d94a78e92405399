/** The port of the admin server: HTTP, HTTPS, or both on one port. */
import type { RequestListener, Server as HttpServer } from 'node:http'
import { createServer as createHttps, type Server as HttpsServer } from 'node:https'
import { type AddressInfo, createServer as createTcp, type Socket } from 'node:net'
import { createHttpServer } from '../http.js'
import { guardFiles } from '../open-files.js'
import type { TlsContext } from '../tls/tls-context.js'
import { isTls } from '../../../core/wire/foreign-protocol.js'
import { subjectName } from '../../../base/tls/subject-name.js'
import { firstByte } from '../tls/first-byte.js'
import { handshakeFault, type ClientLogFields } from '../tls/handshakes.js'
import { peerOf } from './one-at-a-time.js'
import { listen } from '../../../base/io/listening.js'

/** Milliseconds in which a request's headers must arrive. */
const headersTimeout = 10_000
const maxConnections = 200

export interface HttpOptions {
  readonly port: number
  readonly host: string
  /** Milliseconds until a silent connection is closed. */
  readonly idleTimeout: number
  /** With it HTTPS is accepted, and HTTP too if `isUnified`. */
  readonly tls: TlsContext | undefined
  readonly isUnified: boolean
  /** Called for each connection in plain text to a port that accepts both. */
  readonly onPlain?: () => void
  /** Called for clients that can't be served: who it is, and why. */
  readonly refused?: (client: ClientLogFields, reason: string) => void
}

export interface HttpPort {
  readonly port: number
  close(): Promise<void>
}

/** Rejects if the port can't be had. */
export async function openHttpPort(options: HttpOptions, listener: RequestListener): Promise<HttpPort> {
  const { tls, isUnified, idleTimeout, refused = () => {} } = options
  // No request timeout, because a restore may take long. The idle timeout still applies.
  const limits = { headersTimeout, requestTimeout: 0, keepAliveTimeout: idleTimeout }
  const https = tls && createHttps({ ...limits, ...tls.serverOptions() }, listener)
  // Prepended, so that the certificate is validated before HTTP reads a request.
  https?.prependListener('secureConnection', (socket) => {
    const { refusal, certificates: [certificate] = [] } = tls!.validate(socket)
    if (refusal === undefined) return
    refused({ peer: peerOf(socket), ...(certificate && { subject: subjectName(certificate.raw) }) }, refusal)
    socket.destroy()
  })
  https?.on('tlsClientError', (error: Error & { readonly code?: string }, socket) => {
    // Health checks only connect.
    if (error.code !== 'ECONNRESET') refused({ peer: peerOf(socket) }, handshakeFault(error))
  })
  const http = tls === undefined || isUnified ? createHttpServer(limits, listener) : undefined
  const servers = [https, http].filter((server) => server !== undefined)
  for (const server of servers) server.timeout = idleTimeout
  const sockets = new Set<Socket>()
  const port =
    https !== undefined && http !== undefined
      ? createTcp((socket) => void sort(socket, https, http, options))
      : servers[0]!
  port.maxConnections = maxConnections
  port.on('connection', (socket: Socket) => {
    sockets.add(socket)
    socket.on('error', () => {})
    socket.once('close', () => sockets.delete(socket))
    if (tls !== undefined) return
    const peer = peerOf(socket) // HTTP closes it before the next listener is called
    socket.once('data', (head: Buffer) => {
      if (isTls(head)) refused({ peer }, 'it speaks TLS, and this port takes plain text')
    })
  })
  port.on(
    'connection',
    guardFiles('operators', (peer, why) => refused({ peer }, why)),
  )
  await listen(port, { host: options.host, port: options.port })
  port.unref()
  return {
    port: (port.address() as AddressInfo).port,
    close: () =>
      new Promise((done) => {
        port.close(() => done())
        for (const socket of sockets) socket.destroy()
      }),
  }
}

/** Hands a connection to the server for its protocol. */
async function sort(
  socket: Socket,
  https: HttpsServer,
  http: HttpServer,
  { onPlain }: HttpOptions,
): Promise<void> {
  const kind = await firstByte(socket, headersTimeout)
  if (kind === undefined) return void socket.destroy()
  if (kind === 'plain') onPlain?.()
  const server = kind === 'tls' ? https : http
  server.emit('connection', socket)
  socket.resume()
}
