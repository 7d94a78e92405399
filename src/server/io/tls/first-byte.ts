/** Protocol sniffing: peeks at a connection's first bytes to tell TLS from plain text. */
import type { Socket } from 'node:net'
import { isTls } from '../../../core/wire/foreign-protocol.js'
import { clearTimeout, setTimeout } from '../../../base/io/real-time.js'

/** As {@link firstBytes}, for ports that accept both TLS and plain text. */
export async function firstByte(socket: Socket, timeout: number): Promise<'tls' | 'plain' | undefined> {
  const bytes = await firstBytes(socket, timeout)
  return bytes && (isTls(bytes) ? 'tls' : 'plain')
}

/**
 * Waits for the first bytes and leaves them in the socket, which is paused then. @returns undefined if the connection ends first, or
 * nothing arrives within `timeout` milliseconds
 */
export function firstBytes(socket: Socket, timeout: number): Promise<Buffer | undefined> {
  return new Promise((resolve) => {
    const settle = (found: Buffer | undefined): void => {
      clearTimeout(timer)
      socket.off('data', arrived).off('close', ended)
      resolve(found)
    }
    const arrived = (bytes: Buffer): void => {
      socket.pause()
      socket.unshift(bytes)
      settle(bytes)
    }
    const ended = (): void => settle(undefined)
    const timer = setTimeout(ended, timeout).unref()
    socket.on('data', arrived).on('close', ended).resume()
  })
}
