/**
 * This machine tracks the authentication state of a connection. Each event reports the result of an `auth` request, a SASL
 * exchange or a certificate: the client has authenticated as an ordinary user or as the super user, or has failed. Identities
 * are never revoked (ACL-12). `credentials.ts` runs the machine.
 */
import { fromInput, setupMethods } from '../machine/methods-of.js'

export interface CredentialsContext {
  /** Adds the newly authenticated identities to the connection, unless it already has them. */
  add(): void
}

type CredentialsEvent = { type: 'PROVED' } | { type: 'PROVED_SUPER' } | { type: 'PROVED_NOTHING' }

// The machine's input is a `CredentialsContext`. The action `add` calls that object's method of the same name.
export const credentialsMachine = setupMethods<CredentialsContext, CredentialsEvent>().createMachine({
  id: 'credentials',
  initial: 'addressOnly',
  context: fromInput,
  states: {
    addressOnly: {
      on: {
        PROVED: { target: 'proved', actions: 'add', meta: { rule: ['ACL-30', 'ACL-32', 'TLS-30'] } },
        PROVED_SUPER: { target: 'superUser', actions: 'add', meta: { rule: ['ACL-31', 'TLS-31'] } },
        PROVED_NOTHING: { target: 'refused', meta: { rule: 'ACL-33' } },
      },
    },
    proved: {
      on: {
        PROVED: { actions: 'add', meta: { rule: ['ACL-30', 'ACL-32'] } },
        PROVED_SUPER: { target: 'superUser', actions: 'add', meta: { rule: 'ACL-31' } },
        PROVED_NOTHING: { target: 'refused', meta: { rule: 'ACL-33' } },
      },
    },
    superUser: {
      on: {
        PROVED: { actions: 'add', meta: { rule: ['ACL-12', 'ACL-30'] } },
        PROVED_SUPER: { actions: 'add', meta: { rule: 'ACL-31' } },
        PROVED_NOTHING: { target: 'refused', meta: { rule: 'ACL-33' } },
      },
    },
    // The connection is about to be closed.
    refused: { type: 'final' },
  },
})
