/**
 * WIRE-84, WIRE-85: answers a connection's pipelined HTTP requests one at a time, each after the previous answer has left. Node
 * would ask for all answers at once, and hold them for a client that doesn't read.
 */
import type { RequestListener } from 'node:http'
import type { Socket } from 'node:net'
import { setImmediate } from '../../../base/io/real-time.js'
import { addressText } from '../../../base/platform/connect-first.js'
import { maxPipelined } from '../../limits.js'

/** Called before a connection is closed for exceeding a limit. */
export type ExcessListener = (peer: string, reason: string) => void

export const peerOf = ({ remoteAddress = 'a closed connection', remotePort = 0 }: Socket): string =>
  addressText({ host: remoteAddress, port: remotePort })

export function oneAtATime(listener: RequestListener, onExcess: ExcessListener): RequestListener {
  const waiting = new WeakMap<Socket, number>()
  return (request, response) => {
    const { socket } = request
    // Node assigns the socket to one response at a time.
    if (response.socket !== null) return listener(request, response)
    if (socket.destroyed) return
    const count = (waiting.get(socket) ?? 0) + 1
    if (count > maxPipelined) {
      onExcess(peerOf(socket), `more than ${maxPipelined} pipelined requests wait for their answers`)
      return void socket.destroy()
    }
    waiting.set(socket, count)
    response.once('socket', () =>
      setImmediate(() => {
        waiting.set(socket, waiting.get(socket)! - 1)
        if (!socket.destroyed) listener(request, response)
      }),
    )
  }
}
