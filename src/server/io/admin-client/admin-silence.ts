/** Ends a request to an admin server that gives no sign of life. A server that works for long is no silent one. */
import type { ClientRequest } from 'node:http'
import type { Socket } from 'node:net'
import type { ConnectionOptions } from 'node:tls'
import { probeAdmin } from './ask-signs-of-work.js'

/** In milliseconds. */
export interface Patience {
  /** Without a sign of life. */
  readonly silent: number
  /** Without a byte, if the server answers on other connections, but shows no work: Apache's doesn't. */
  readonly working: number
}

export const usualPatience: Patience = { silent: 60_000, working: 600_000 }

/** @param ruok the address of a command that every server answers @param onProbe called with the bytes so far @returns ends it */
export function watchOver(
  request: ClientRequest,
  ruok: URL,
  tls: ConnectionOptions,
  { silent, working }: Patience,
  onProbe: (bytes: number) => void,
): () => void {
  const pause = Math.min(5000, silent / 4)
  let socket: Socket | undefined
  let bytes = 0
  // Counted, not measured: this process may have been paused itself.
  let [quiet, unanswered] = [0, 0]
  let showsWork = false
  const probes = new AbortController()
  request.on('socket', (found) => {
    socket = found
    // The system notices a machine that is switched off.
    found.setKeepAlive(true, 10_000)
  })
  const end = (limit: number) =>
    request.destroy(new Error(`no sign of life for ${Math.round(limit / 1000)} s`))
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
