/** The client's side of the handshake, for `session-connection.ts`: writes the connect request, reads the response, and stores the granted session. */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import {
  type JuteReader,
  type JuteWriter,
  readConnectResponse,
  writeConnectRequest,
} from '../../core/wire/index.js'
import type { SessionOptions } from '../client-host.js'

const noPassword = new Uint8Array(16)

interface ClientSession {
  readonly id: SessionId
  readonly password: Uint8Array
  /** Milliseconds, as the last server has granted them. */
  readonly timeout: number
}

/** A server's answer. */
interface Welcome extends ClientSession {
  /** The server has no quorum: it only serves reads. */
  readonly isReadOnly: boolean
}

export class SessionHandshake {
  session: ClientSession
  /** The server's answer on this connection; undefined until it has come. */
  welcome: Welcome | undefined
  /** Whether this handshake asks for a new read-only session instead of renewing `session`, which is kept for later. */
  private asksForReads = false
  /** Whether this handshake only asks if the session has ended. It hides the client's zxid, so that a server with older data answers. */
  private isProbe = false

  constructor(private readonly options: SessionOptions) {
    const { session, timeout } = options
    this.session = { id: session?.id ?? 0n, password: session?.password ?? noPassword, timeout }
  }

  /** There is a new connection. */
  begin(): void {
    this.welcome = undefined
  }

  /** @param failures the attempts that have failed since the last connection */
  write(writer: JuteWriter, lastZxidSeen: bigint, failures: number): void {
    const { readOnly, servers, timeout, acceptsOlderData = false } = this.options
    const { id, password } = this.session
    // CLIENT-71: a read-only server can't renew the session. So after all servers have failed, one attempt asks for a new one.
    const isSpare = id !== 0n && failures % (servers + 1) === servers
    const isOddRound = Math.floor(failures / (servers + 1)) % 2 === 1
    this.isProbe = isSpare && acceptsOlderData && lastZxidSeen > 0n && (!readOnly || isOddRound)
    this.asksForReads = isSpare && readOnly && !this.isProbe
    writeConnectRequest(writer, {
      protocolVersion: 0,
      lastZxidSeen: this.isProbe ? 0n : lastZxidSeen, // CLIENT-13
      timeOut: timeout,
      sessionId: this.asksForReads ? 0n : id,
      passwd: this.asksForReads ? noPassword : password,
      readOnly,
    })
  }

  /** @returns whether the server grants a session, refuses the client's own, or has opened one that is of no use */
  read(reader: JuteReader): 'granted' | 'refused' | 'useless' {
    const { timeOut, sessionId, passwd, readOnly: isReadOnly = false } = readConnectResponse(reader)
    this.welcome = { id: sessionId, password: Uint8Array.from(passwd), timeout: timeOut, isReadOnly }
    if (timeOut <= 0) return 'refused'
    // A writable server should renew the original session instead. The unused new one owns nothing, and will expire.
    return this.isProbe || (this.asksForReads && !isReadOnly) ? 'useless' : 'granted'
  }

  /** Whether the server has granted the requested session. Always true if the client had none. */
  get isOwn(): boolean {
    return this.session.id === 0n || this.session.id === this.welcome!.id
  }

  /** The granted session is the client's from now on. */
  take(): void {
    const { id, password, timeout } = this.welcome!
    this.session = { id, password, timeout }
  }

  /** The next server is asked for a new session. */
  forget(): void {
    this.session = { ...this.session, id: 0n, password: noPassword }
  }
}
