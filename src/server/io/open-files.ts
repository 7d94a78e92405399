/** WIRE-84: keeps clients from using the last file descriptors, which logs, snapshots and other servers need. */
import type { Socket } from 'node:net'
import { elapsed } from '../../base/io/real-time.js'
import type { Logger } from '../../base/platform/logger.js'
import { reservedFiles } from '../limits.js'
import { RepeatLimit } from '../repeat-limit.js'
import { processInfo } from './process-info.js'

export class FileReserve {
  /** The limit of open files; -1 where the system doesn't report it. */
  private readonly max = processInfo.fileDescriptors().max
  private readonly refusals: RepeatLimit

  constructor(logger: Logger) {
    this.refusals = new RepeatLimit((fields, message) => logger.warn(fields, message))
  }

  /** Closes a new connection whose descriptor is reserved. @returns whether it stays open */
  admits(socket: Socket): boolean {
    const { max, refusals } = this
    // The system assigns the lowest free number, so this counts all files of the process.
    const descriptor = (socket as { _handle?: { fd?: number } })._handle?.fd ?? -1
    if (max < 0 || descriptor < max - reservedFiles(max)) return true
    refusals.tick(elapsed())
    refusals.write(
      'open-files',
      elapsed(),
      { peer: `${socket.remoteAddress}:${socket.remotePort}` },
      `connection refused: the server needs the rest of its ${max} open files; raise that limit (ulimit -n)`,
    )
    socket.destroy()
    return false
  }
}
