/**
 * AUTHENTICATION-10: a connection's identities: its address (ACL-12), and those that its certificate and its `auth`
 * requests prove.
 *
 * `take` steps `credentials-machine.ts`, which calls back `add`. Its states are `addressOnly`, `proved`, `superUser` and
 * `refused`.
 */
import type { Id } from '../../../spec/vocabulary/index.js'
import { compile } from '../machine/compile.js'
import { type CredentialsContext, credentialsMachine } from './credentials-machine.js'
import { isSuper } from './grants.js'

const machine = compile(credentialsMachine)
const addressOnly = machine.stateOf('addressOnly')
const superUser = machine.stateOf('superUser')
const refused = machine.stateOf('refused')
const nothing: readonly Id[] = []

export class Credentials implements CredentialsContext {
  /** The encoded size of the identities. */
  bytes: number
  private state = machine.initial
  /** The identities of the current step, for the machine's action `add`. */
  private proved: readonly Id[] = nothing
  /** Undefined after a change, until `identities` is read again. */
  private cachedIdentities: readonly Id[] | undefined
  /** All identities, and their keys to find duplicates. Both are created on demand: most connections have only their address. */
  private list: Id[] | undefined
  private keys: Set<string> | undefined

  constructor(ip: string) {
    this.cachedIdentities = shareAddress(ip)
    this.bytes = sizeOf(this.cachedIdentities[0]!)
  }

  /** An immutable list, so that a later authentication gives no rights to a request that is already pending. */
  get identities(): readonly Id[] {
    return (this.cachedIdentities ??= this.listGranted())
  }

  /** The identities without a copy. They change with the next proof. */
  get current(): readonly Id[] {
    return this.list ?? this.identities
  }

  get count(): number {
    return this.current.length
  }

  /**
   * Adds the identities that a certificate or an `auth` request proves.
   * @param proved undefined if the authentication has failed
   * @returns false if the connection must be closed
   */
  take(proved: readonly Id[] | undefined): boolean {
    this.proved = proved ?? nothing
    const type =
      proved === undefined ? 'PROVED_NOTHING' : this.proved.some(isSuper) ? 'PROVED_SUPER' : 'PROVED'
    const next = machine.step(this.state, this, { type })
    // A new state invalidates the cache. A refusal fills it instead, so that the connection keeps its rights until it is
    // closed.
    if (next !== this.state) this.cachedIdentities = next === refused ? this.identities : undefined
    this.state = next
    return next !== refused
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
      this.cachedIdentities = undefined
    }
  }

  /** The identities that count in the machine's state. The leader sees only this list, which is forwarded with each write. */
  private listGranted(): readonly Id[] {
    const list = this.list!
    if (this.state === addressOnly) return list.slice(0, 1)
    return this.state === superUser ? [...list] : list.filter((id) => !isSuper(id))
  }
}

const keyOf = ({ scheme, id }: Id): string => `${scheme}:${id}`
/** On the wire, each of the two strings has a length of 4 bytes. */
const sizeOf = ({ scheme, id }: Id): number => 8 + scheme.length + Buffer.byteLength(id)

let lastAddressIdentity: readonly Id[] = nothing

/** The first identities of a connection, which consecutive connections from one address share. */
function shareAddress(ip: string): readonly Id[] {
  if (lastAddressIdentity[0]?.id !== ip) lastAddressIdentity = [{ scheme: 'ip', id: ip }]
  return lastAddressIdentity
}
