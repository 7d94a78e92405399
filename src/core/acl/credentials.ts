/** AUTHENTICATION-10: a connection's identities: its address (ACL-12), and those that its certificate and its `auth` requests prove. */
import type { Id } from '../../../spec/vocabulary/index.js'
import { compile } from '../machine/compile.js'
import { type CredentialsContext, credentialsMachine } from './credentials-machine.js'

const machine = compile(credentialsMachine)
const refused = machine.stateOf('refused')
const nothing: readonly Id[] = []

export class Credentials implements CredentialsContext {
  /** The encoded size of the identities. */
  bytes: number
  private state = machine.initial
  private proved: readonly Id[] = nothing
  private snapshot: readonly Id[] | undefined
  /** Most connections have only their address, and need neither of these. */
  private list: Id[] | undefined
  private keys: Set<string> | undefined

  constructor(ip: string) {
    this.snapshot = addressOnly(ip)
    this.bytes = sizeOf(this.snapshot[0]!)
  }

  /** Never changed: pending requests keep the identities that they arrived with. */
  get identities(): readonly Id[] {
    return (this.snapshot ??= [...this.list!])
  }

  /** The identities without a copy. They change with the next proof. */
  get current(): readonly Id[] {
    return this.list ?? this.identities
  }

  get count(): number {
    return this.current.length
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
    const list = (this.list ??= [...this.identities])
    const keys = (this.keys ??= new Set(list.map(keyOf)))
    for (const id of this.proved) {
      if (keys.has(keyOf(id))) continue
      keys.add(keyOf(id))
      list.push(id)
      this.bytes += sizeOf(id)
      this.snapshot = undefined
    }
  }
}

const keyOf = ({ scheme, id }: Id): string => `${scheme}:${id}`
const sizeOf = ({ scheme, id }: Id): number => 8 + scheme.length + Buffer.byteLength(id)

let latest: readonly Id[] = nothing

/** The first identities of a connection, which consecutive connections from one address share. */
function addressOnly(ip: string): readonly Id[] {
  if (latest[0]?.id !== ip) latest = [{ scheme: 'ip', id: ip }]
  return latest
}
