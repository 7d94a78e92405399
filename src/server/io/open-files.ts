/** WIRE-84: keeps connections from using the last file descriptors, which logs, snapshots and other servers need. */
import type { Socket } from 'node:net'
import { reservedFiles } from '../limits.js'
import { processInfo } from './process-info.js'

/** -1 for a closed socket, and on Windows. */
const descriptorOf = (socket: Socket): number => (socket as { _handle?: { fd?: number } })._handle?.fd ?? -1

/**
 * @param users operators get half of the reserve, so that they can inspect a server that refuses clients
 * @returns a function that closes a new connection if its descriptor is reserved, and returns whether it stays open
 */
export function guardFiles(
  users: 'clients' | 'operators',
  onRefusal: (peer: string, why: string) => void,
): (socket: Socket) => boolean {
  const { max } = processInfo.fileDescriptors()
  const firstReserved = max < 0 ? Infinity : max - reservedFiles(max) / (users === 'clients' ? 1 : 2)
  return (socket) => {
    // The system assigns the lowest free number, so this counts all files of the process.
    if (descriptorOf(socket) < firstReserved) return true
    onRefusal(
      `${socket.remoteAddress}:${socket.remotePort}`,
      `the server needs the rest of its ${max} open files; raise that limit (ulimit -n)`,
    )
    socket.destroy()
    return false
  }
}
