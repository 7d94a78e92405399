/** AUTHENTICATION-10: a connection's identities: its address (ACL-12), and those that its certificate and its `auth` requests prove. */
import type { Id } from '../../../spec/vocabulary/index.js'
import { compile } from '../machine/compile.js'
import { type CredentialsContext, credentialsMachine } from './credentials-machine.js'

const machine = compile(credentialsMachine)
const refused = machine.stateOf('refused')
const nothing: readonly Id[] = []

export class Credentials implements CredentialsContext {
  /** Replaced, never changed: pending requests keep the identities that they arrived with. */
  identities: readonly Id[]
  private state = machine.initial
  private proved: readonly Id[] = nothing

  constructor(ip: string) {
    this.identities = addressOnly(ip)
  }

  /** Adds the identities that a certificate or an `auth` request proves; false when there are none, and the connection must be closed. */
  take(proved: readonly Id[] | undefined): boolean {
    this.proved = proved ?? nothing
    const isSuper = this.proved.some(({ scheme }) => scheme === 'super')
    const type = proved === undefined ? 'PROVED_NOTHING' : isSuper ? 'PROVED_SUPER' : 'PROVED'
    this.state = machine.step(this.state, this, { type })
    return this.state !== refused
  }

  /** For {@link credentialsMachine}. */
  add(): void {
    const known = this.identities
    const isKnown = (id: Id) => known.some((other) => other.scheme === id.scheme && other.id === id.id)
    this.identities = [...known, ...this.proved.filter((id) => !isKnown(id))]
  }
}

let latest: readonly Id[] = nothing

/** The first identities of a connection, which consecutive connections from one address share. */
function addressOnly(ip: string): readonly Id[] {
  if (latest[0]?.id !== ip) latest = [{ scheme: 'ip', id: ip }]
  return latest
}
