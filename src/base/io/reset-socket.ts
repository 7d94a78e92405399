/** Ends a connection with a reset. Lint allows `resetAndDestroy` only here. */
import type { Socket } from 'node:net'

/**
 * A socket that is ending already is destroyed instead. Node can't reset it until its FIN is sent, and then never closes it: the
 * process loops forever when it exits.
 * @param outer the TLS socket around it, which ends the same connection
 */
export function resetSocket(socket: Socket, outer: Socket = socket): void {
  if (socket.destroyed || outer.writableEnded) socket.destroy()
  else socket.resetAndDestroy()
}
