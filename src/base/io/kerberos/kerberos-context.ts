/** Kerberos security contexts (GSS-API) for SASL clients and servers. Their native handles are released on garbage collection. */
import { SaslError } from '../../sasl/exchange.js'
import type { GssContext } from '../../sasl/gssapi.js'
import { type GssLibrary, type Pointer, UnknownServer } from './gss-library.js'

type EstablishmentStep = (context: [Pointer], token: Uint8Array) => ReturnType<GssContext['establish']>

class KerberosContext implements GssContext {
  private readonly context: [Pointer] = [null]

  constructor(
    private readonly library: GssLibrary,
    private readonly advance: EstablishmentStep,
  ) {
    abandoned.register(this, { library, context: this.context })
  }

  establish(token: Uint8Array): ReturnType<GssContext['establish']> {
    return this.advance(this.context, token)
  }

  clientName(): string {
    return this.library.clientOf(this.context[0])
  }

  wrap(message: Uint8Array): Uint8Array {
    return this.library.wrap(this.context[0], message)
  }

  unwrap(message: Uint8Array): Uint8Array {
    return this.library.unwrap(this.context[0], message)
  }
}

const abandoned = new FinalizationRegistry<{ library: GssLibrary; context: [Pointer] }>(
  ({ library, context }) => library.release(context),
)

/** The contexts of a server, whose key is read once. Throws a SaslError without that key. */
export function acceptingContexts(library: GssLibrary, principal: string, keytab: string): () => GssContext {
  const key = library.acceptorKey(principal, keytab)
  return () => new KerberosContext(library, (context, token) => library.accept(context, key, token))
}

/**
 * A client's context with a server. @param serverPrincipals that server's, or several of which the first that exists counts
 * @param own the client's principal and its keytab; by default, this process has a ticket
 */
export function initiatingContext(
  library: GssLibrary,
  serverPrincipals: readonly string[],
  own?: { readonly principal: string; readonly keytab: string },
): GssContext {
  const left = [...serverPrincipals]
  return new KerberosContext(library, async (context, token) => {
    const ticket = own === undefined ? null : await library.ticketOf(own.principal, own.keytab)
    try {
      for (;;)
        try {
          return await library.initiate(context, ticket, left[0]!, token)
        } catch (error) {
          if (!(error instanceof SaslError)) throw error
          if (!(error instanceof UnknownServer)) throw new SaslError(`${left[0]}: ${error.message}`)
          left.shift()
          if (left.length === 0) throw new SaslError(`${serverPrincipals.join(', ')}: ${error.message}`)
        }
    } finally {
      if (ticket !== null) library.releaseTicket(ticket)
    }
  })
}
