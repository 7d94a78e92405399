/** A keep-alive for admin commands that take minutes, such as a restore: resets the socket's idle timeout, and sends `102 Processing` on request. */
import type { IncomingMessage, ServerResponse } from 'node:http'

/** The value of the headers `Prefer` and `Preference-Applied`, as RFC 7240 defines them. */
export const processing = 'processing'

/** @returns a function that stops the keep-alive */
export function showWork(request: IncomingMessage, response: ServerResponse): () => void {
  const { socket } = request
  const idle = socket.timeout ?? 0
  // Some clients accept only a few interim responses.
  const isPreferred = request.headers['prefer'] === processing
  if (isPreferred) response.setHeader('preference-applied', processing)
  const timer = setInterval(
    () => {
      // The idle timeout still applies to a client that stalls while sending its request.
      if (!request.complete || response.destroyed) return
      socket.setTimeout(idle)
      if (isPreferred) response.writeProcessing()
    },
    Math.min(5000, (idle || 15_000) / 3),
  )
  timer.unref()
  return () => clearInterval(timer)
}
