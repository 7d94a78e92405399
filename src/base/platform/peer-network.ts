/** The network between servers of an ensemble, as an interface for sockets and for simulations. */

/** Where a server listens for others. `host` null: on every address. */
export interface PeerAddress {
  readonly host: string | null
  readonly port: number
  /** The names under which the server there authenticates, the likeliest first. Absent: `host` (AUTHENTICATION-68). */
  readonly names?: readonly string[]
}

/** All addresses of a name, in the system's order. */
export type NameResolver = (name: string) => Promise<readonly string[]>

/** A connection. Bytes arrive in order or not at all, and it ends for both sides. */
export interface Link {
  /** The other side's address, for the log. */
  readonly peer: string
  send(bytes: Uint8Array): void
  /** Bytes that were sent and have not left this server. */
  readonly unsent: number
  /** Stops receiving until `resume`, so that the other side has to wait. */
  pause(): void
  resume(): void
  /** Closes it after all sent bytes. */
  end(): void
  /** Ends it at once; `ended` follows. */
  close(): void
  /** As `close`, but also discards the socket's send buffer, so that the other side notices at once. */
  reset?(): void
}

/** The events of a connection. */
export interface LinkListener {
  received(bytes: Buffer): void
  /** All sent bytes have left. */
  drained(): void
  /** The last event, on either side's initiative. `why`: the error, if the connection failed. */
  ended(why?: string): void
}

/** A port that other servers connect to. */
export interface PeerPort {
  /** Stops listening, and closes the accepted connections. Resolves when the port is free. */
  close(): Promise<void>
}

/** The other server was reached, but one of the two refuses the other. It lasts, so that trying again soon is useless. */
export class PeerRefusal extends Error {
  override readonly name = 'PeerRefusal'
}

export interface PeerNetwork {
  /** Rejects when the port can't be had. */
  listen(at: PeerAddress, accept: (link: Link) => LinkListener): Promise<PeerPort>
  /** Connects within `timeout` milliseconds, or rejects. */
  connect(to: PeerAddress, timeout: number, listener: (link: Link) => LinkListener): Promise<Link>
}
