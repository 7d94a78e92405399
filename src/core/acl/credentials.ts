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
  /** The argument of the running `take`. The machine's events carry no data, so `add` reads it here. */
  private toAdd: readonly Id[] = nothing
  /** The value of `identities`. A change clears it, and by then `add` has created `list`, from which it is rebuilt. */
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

  /** The identities without the cost of a copy. The next authentication may change this array, so callers must not keep it. */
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
    this.toAdd = proved ?? nothing
    const type =
      proved === undefined ? 'PROVED_NOTHING' : this.toAdd.some(isSuper) ? 'PROVED_SUPER' : 'PROVED'
    const next = machine.step(this.state, this, { type })
    // A new state invalidates the cache. A refusal fills it instead, so that the connection keeps its rights until it is
    // closed.
    if (next !== this.state) this.cachedIdentities = next === refused ? this.identities : undefined
    this.state = next
    return next !== refused
  }

  /** The action of {@link credentialsMachine} for a successful authentication: appends the identities that are new. */
  add(): void {
    const list = (this.list ??= [...this.identities])
    const keys = (this.keys ??= new Set(list.map(keyOf)))
    for (const id of this.toAdd) {
      if (keys.has(keyOf(id))) continue
      keys.add(keyOf(id))
      list.push(id)
      this.bytes += sizeOf(id)
      this.cachedIdentities = undefined
    }
  }

  /**
   * Copies `list`, without the identities that the machine's state doesn't grant: the machine decides, not the list. The leader
   * sees only this copy, which is forwarded with each write.
   */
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

/** A list with only the address. Consecutive connections from one address share it, which saves memory. */
function shareAddress(ip: string): readonly Id[] {
  if (lastAddressIdentity[0]?.id !== ip) lastAddressIdentity = [{ scheme: 'ip', id: ip }]
  return lastAddressIdentity
}
