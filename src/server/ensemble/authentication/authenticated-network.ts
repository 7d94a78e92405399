/** A decorator of `PeerNetwork` that authenticates election and quorum connections by SASL. `peer-security.ts` installs it. */
import type { Cancel, Clock } from '../../../base/platform/clock.js'
import { reasonOf } from '../../../base/platform/connect-first.js'
import type { Logger } from '../../../base/platform/logger.js'
import {
  type Link,
  type LinkListener,
  type PeerAddress,
  type PeerNetwork,
  type PeerPort,
  PeerRefusal,
} from '../../../base/platform/peer-network.js'
import { type SaslExchange, type SaslMechanism, SaslError } from '../../../base/sasl/exchange.js'
import { namesOf } from '../../../core/election/known-addresses.js'
import {
  beginsAuthentication,
  type AuthenticationStatus,
  authenticationPacketBytes,
  readAuthenticationPacket,
} from '../../../core/wire/peer/authentication-packet.js'
import { readInitialMessage } from '../../../core/wire/peer/initial-message.js'
import { GreetingLink } from './greeting-link.js'

export interface AuthenticationOptions {
  /** AUTHENTICATION-62: on the election port the initial message comes first. */
  readonly port: 'election' | 'quorum'
  /** The SASL client for a peer's host names; undefined without `quorum.auth.learnerRequireSasl`. `demand` is the SASL server. */
  readonly prove: ((names: readonly string[]) => SaslExchange) | undefined
  readonly demand: SaslMechanism
  /** Whether other servers have to prove who they are (`quorum.auth.serverRequireSasl`). */
  readonly isRequired: boolean
  /** Milliseconds that an authentication may take. */
  readonly timeout: number
  readonly clock: Clock
  readonly logger: Logger
}

/** AUTHENTICATION-64: milliseconds after the initial message in which a server begins its proof, or else has none. */
const proofStartTimeout = 2000
/** Milliseconds in which a refused server may close the connection. */
const closing = 1000

export class AuthenticatedNetwork implements PeerNetwork {
  constructor(
    private readonly network: PeerNetwork,
    private readonly options: AuthenticationOptions,
  ) {}

  listen(at: PeerAddress, accept: (link: Link) => LinkListener): Promise<PeerPort> {
    return this.network.listen(at, (link) => {
      const listener = new DeferredListener()
      this.admit(link, listener.incoming).then(
        (initial) => listener.passTo(accept(link), initial),
        (error: unknown) => this.refuse(link, error),
      )
      return listener
    })
  }

  async connect(to: PeerAddress, timeout: number, listen: (link: Link) => LinkListener): Promise<Link> {
    const { port, prove } = this.options
    if (prove === undefined) return this.network.connect(to, timeout, listen)
    const listener = new DeferredListener()
    const link = await this.network.connect(to, timeout, () => listener)
    const proof = () => this.prove(link, listener.incoming, prove(namesOf(to)))
    if (port === 'election') return this.greet(link, listener, proof, listen)
    try {
      await proof()
    } catch (error) {
      link.close()
      throw new PeerRefusal(reasonOf(error))
    }
    listener.passTo(listen(link))
    return link
  }

  /** The proof follows the first message that is sent on the connection. */
  private greet(
    link: Link,
    listener: DeferredListener,
    proof: () => Promise<void>,
    listen: (link: Link) => LinkListener,
  ): Link {
    const greeting = new GreetingLink(link, () => {
      proof().then(
        () => {
          greeting.release()
          listener.passTo(user)
          user.drained()
        },
        (error: unknown) => {
          this.options.logger.warn(
            { peer: link.peer },
            `no connection to an election port: ${reasonOf(error)}`,
          )
          link.close()
          listener.incoming.takeRest()
          listener.passTo(user)
        },
      )
    })
    const user = listen(greeting)
    return greeting
  }

  private async prove(link: Link, incoming: IncomingBytes, exchange: SaslExchange): Promise<void> {
    const cancel = this.limit(incoming)
    try {
      await proveIdentity(link, incoming, exchange)
    } finally {
      cancel()
    }
  }

  /** @returns the initial message, if the port has one */
  private async admit(link: Link, incoming: IncomingBytes): Promise<Buffer> {
    const { port, isRequired, demand, logger } = this.options
    const cancel = this.limit(incoming)
    try {
      const initial = port === 'election' ? await incoming.take(initialMessage) : Buffer.alloc(0)
      if (await this.isProving(incoming)) {
        const user = await demandIdentity(link, incoming, demand())
        logger.debug({ peer: link.peer }, `a server has authenticated as ${user}`)
      } else if (isRequired)
        throw new SaslError("it doesn't authenticate, and quorum.auth.serverRequireSasl demands it")
      return initial
    } finally {
      cancel()
    }
  }

  private async isProving(incoming: IncomingBytes): Promise<boolean> {
    const { port, isRequired, clock } = this.options
    const mayStaySilent = port === 'election' && !isRequired
    const cancel = mayStaySilent ? after(clock, proofStartTimeout, () => incoming.stopPeeking()) : () => {}
    const isProof = beginsAuthentication(await incoming.peek(8))
    cancel()
    return isProof === true
  }

  private refuse(link: Link, error: unknown): void {
    const { port, clock, logger } = this.options
    logger.warn({ peer: link.peer }, `a server was refused on the ${port} port: ${reasonOf(error)}`)
    // AUTHENTICATION-63: the other side reads the refusal, and then closes the connection.
    link.end()
    after(clock, closing, () => link.close())
  }

  /** AUTHENTICATION-65: starts the timeout of an authentication. */
  private limit(incoming: IncomingBytes): Cancel {
    const { clock, timeout } = this.options
    return after(clock, timeout, () => incoming.close(`no authentication within ${timeout} ms`))
  }
}

/** The bytes of an initial message. */
function initialMessage(bytes: Buffer): Buffer | undefined {
  const read = readInitialMessage(bytes)
  return read && bytes.subarray(0, read.length)
}

function after(clock: Clock, ms: number, action: () => void): Cancel {
  const cancel = clock.every(ms, () => {
    cancel()
    action()
  })
  return cancel
}

/** Buffers a connection's events during authentication, then forwards them to `user`, the protocol's own listener. */
class DeferredListener implements LinkListener {
  readonly incoming = new IncomingBytes()
  private user: LinkListener | undefined
  private ending: { readonly why: string | undefined } | undefined

  received(bytes: Buffer): void {
    if (this.user === undefined) this.incoming.push(bytes)
    else this.user.received(bytes)
  }

  drained(): void {
    this.user?.drained()
  }

  ended(why?: string): void {
    if (this.user !== undefined) return this.user.ended(why)
    this.ending = { why }
    this.incoming.close(why ?? 'the other server closed the connection during the authentication')
  }

  /** The user gets all events from now on, and first what has arrived already. @param before bytes that were read */
  passTo(user: LinkListener, before: Buffer = Buffer.alloc(0)): void {
    this.user = user
    const bytes = Buffer.concat([before, this.incoming.takeRest()])
    if (bytes.length > 0) user.received(bytes)
    if (this.ending !== undefined) user.ended(this.ending.why)
  }
}

// Both sides of a SASL exchange between servers, in packets (AUTHENTICATION-61).

const empty = new Uint8Array(0)

/** The connecting server proves who it is. Rejects if the other one isn't convinced, or can't prove itself. */
async function proveIdentity(link: Link, incoming: IncomingBytes, exchange: SaslExchange): Promise<void> {
  let step = await exchange.step(empty)
  for (;;) {
    send(link, 'in progress', step.token ?? empty)
    const { packet } = await incoming.take(readAuthenticationPacket)
    if (packet.status === 'error')
      throw new SaslError("the other server refuses this server's user or password; its log has the reason")
    // Kerberos' client is done before the server has confirmed it.
    if (step.identity === undefined) step = await exchange.step(packet.token ?? empty)
    if (packet.status === 'in progress') continue
    if (step.identity === undefined) throw new SaslError('the other server ended the exchange too early')
    return
  }
}

/** The accepting server demands the proof. @returns the name of the other server's user */
async function demandIdentity(link: Link, incoming: IncomingBytes, exchange: SaslExchange): Promise<string> {
  try {
    for (;;) {
      const { packet } = await incoming.take(readAuthenticationPacket)
      const { token, identity } = await exchange.step(packet.token ?? empty)
      send(link, identity === undefined ? 'in progress' : 'success', token)
      if (identity !== undefined) return identity
    }
  } catch (error) {
    send(link, 'error', empty)
    throw error
  }
}

function send(link: Link, status: AuthenticationStatus, token: Uint8Array | null): void {
  link.send(authenticationPacketBytes({ status, token }))
}

/** The connection ended, or took too long, before all was read. */
class IncomingEnd extends Error {
  override readonly name = 'IncomingEnd'
}

/** The bytes of a connection during the authentication, read chunk by chunk. */
class IncomingBytes {
  private bytes = Buffer.alloc(0)
  private end: IncomingEnd | undefined
  private isPeeking = true
  private wake = (): void => {}

  push(bytes: Buffer): void {
    this.bytes = Buffer.concat([this.bytes, bytes])
    this.wake()
  }

  /** Nothing follows. The first reason counts. */
  close(why: string): void {
    this.end ??= new IncomingEnd(why)
    this.wake()
  }

  /** Resolves with the first bytes, which stay: fewer than `count` if no more come, or after {@link stopPeeking}. */
  async peek(count: number): Promise<Buffer> {
    while (this.bytes.length < count && this.end === undefined && this.isPeeking) await this.change()
    return this.bytes.subarray(0, count)
  }

  stopPeeking(): void {
    this.isPeeking = false
    this.wake()
  }

  /**
   * Takes a part as soon as it is complete. Rejects with {@link IncomingEnd} if it doesn't come. @param parse returns
   * undefined for an incomplete part, and throws for an invalid one
   */
  async take<Part extends { readonly length: number }>(
    parse: (bytes: Buffer) => Part | undefined,
  ): Promise<Part> {
    for (;;) {
      const part = parse(this.bytes)
      if (part !== undefined) {
        this.bytes = this.bytes.subarray(part.length)
        return part
      }
      if (this.end !== undefined) throw this.end
      await this.change()
    }
  }

  takeRest(): Buffer {
    const { bytes } = this
    this.bytes = Buffer.alloc(0)
    return bytes
  }

  private change(): Promise<void> {
    return new Promise((resolve) => (this.wake = resolve))
  }
}
