/**
 * This class stores a connection's identities (AUTHENTICATION-10). They are its address (ACL-12), and the identities that it
 * has authenticated with a certificate or with `auth` requests.
 *
 * `take` sends an event to the machine in `credentials-machine.ts`, which in turn calls `add`. The machine's states are
 * `addressOnly`, `proved`, `superUser` and `refused`.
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
  /** The total size of this connection's identities on the wire, in bytes. */
  bytes: number
  private state = machine.initial
  /**
   * The identities that were passed to the current call of `take`. The events of `credentialsMachine` carry no data, so
   * `add` reads them here.
   */
  private toAdd: readonly Id[] = nothing
  /**
   * Caches the value of `identities`. It is cleared when the identities change, and is then rebuilt from `list`, which `add`
   * has created by that time.
   */
  private cachedIdentities: readonly Id[] | undefined
  /**
   * `list` holds all of the connection's identities, and `keys` their `scheme:id` strings for finding duplicates. Both are
   * created on demand, because most connections have no identity besides their address.
   */
  private list: Id[] | undefined
  private keys: Set<string> | undefined

  constructor(ip: string) {
    this.cachedIdentities = shareAddress(ip)
    this.bytes = sizeOf(this.cachedIdentities[0]!)
  }

  /**
   * The connection's identities. The list never changes, so that a later authentication gives no rights to a request that is
   * already pending.
   */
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
    // `cachedIdentities` is cleared when the authentication state changes. If the authentication was refused, the cache is
    // filled instead, so that the connection keeps its previous rights until it is closed.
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
   * Copies `list`, leaving out any identity that the current state of `credentialsMachine` doesn't allow, such as `super`
   * outside the state `superUser`. That state therefore decides the client's rights. This copy is forwarded with each write,
   * and is all that the leader learns about the client's identities.
   */
  private listGranted(): readonly Id[] {
    const list = this.list!
    if (this.state === addressOnly) return list.slice(0, 1)
    return this.state === superUser ? [...list] : list.filter((id) => !isSuper(id))
  }
}

const keyOf = ({ scheme, id }: Id): string => `${scheme}:${id}`
/** On the wire, the scheme and the id are each preceded by a 4-byte length. */
const sizeOf = ({ scheme, id }: Id): number => 8 + scheme.length + Buffer.byteLength(id)

let lastAddressIdentity: readonly Id[] = nothing

/**
 * Returns an identity list that contains only the `ip` identity. Consecutive connections from one address share the list,
 * which saves memory.
 */
function shareAddress(ip: string): readonly Id[] {
  if (lastAddressIdentity[0]?.id !== ip) lastAddressIdentity = [{ scheme: 'ip', id: ip }]
  return lastAddressIdentity
}
