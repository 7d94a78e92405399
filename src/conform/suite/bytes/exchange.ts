/** The type of a wire-format test (an "exchange"): raw bytes to send, and patterns for the expected response. `run-exchange.ts` runs it. */
import type { Credentials } from '../wrong-credentials.js'

export interface Reply {
  readonly xid: number
  readonly err: number
  /** Hexadecimal digits; a dot matches any digit. */
  readonly body?: string
  readonly zxid?: bigint
}

export interface Exchange {
  /** One or more, parted by `, `. */
  readonly rule: string
  readonly title: string
  /** The first bytes, a new client's handshake by default. */
  readonly hello?: Buffer
  /** Instead of `hello`: derives the first bytes from a session that another connection has just opened. */
  readonly helloAfter?: (session: Credentials) => Buffer
  /** The expected response to the handshake in digits; null if there must be none. */
  readonly welcome?: string | null
  /** Frames sent after the handshake. */
  readonly sent?: readonly Buffer[]
  readonly replies?: readonly Reply[]
  /** The unframed text that the server must send after its last frame. */
  readonly text?: RegExp
  /** Whether the server closes the connection after its last reply. */
  readonly closes?: boolean
  /** The difference between the zxids of consecutive replies, from the second on. Such an exchange is run alone. */
  readonly zxids?: readonly bigint[]
  /** The server must get no other request meanwhile, not even from the suite's own clients. Such an exchange is run alone. */
  readonly needsIdleServer?: boolean
  /** Set if the exchange assumes the default `jute.maxbuffer`. Returns the fields to replace for another limit. */
  readonly forLimit?: (limit: number) => Pick<Exchange, 'sent' | 'replies' | 'before'>
  /** Runs first, on its own connection, because a server that closes one may lose the replies that are due. */
  readonly before?: Pick<Exchange, 'sent' | 'replies'>
  /** A server may refuse the only request as an unknown type instead (WIRE-41). */
  readonly mayBeRefused?: boolean
  /** Another behaviour that the rule allows: exchanges on one connection each, which must all pass. */
  readonly otherwise?: readonly Pick<Exchange, 'sent' | 'replies' | 'closes' | 'zxids' | 'mayBeRefused'>[]
  /** The tested operation, if a target may lack it. */
  readonly type?: number
  readonly source?: string
  /** It may crash or damage the server, so it runs only where that is allowed. */
  readonly isDestructive?: boolean
  /** Apache's server deviates here, as the rule says. */
  readonly isOursAlone?: boolean
}

/** Builds exchanges. `at` prefixes a path with the test's own znode. */
export type Exchanges = (at: (path: string) => string) => readonly Exchange[]
