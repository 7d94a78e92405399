/** Decides whether a client may access a znode, and validates the ACLs that clients set. */
import { type Acl, type AskedAcl, ErrorCode, type Id, openAcl } from '../../../spec/vocabulary/index.js'
import { TextSet } from '../../base/collections/text-map.js'
import { compile } from '../machine/compile.js'
import { Grants } from './grants.js'
import {
  PermissionCheck,
  type PermissionEvent,
  type PermissionOptions,
  type AccessRequest,
} from './permission-check.js'
import { permissionMachine } from './permission-machine.js'
import { buildSchemes, type Scheme, type SchemeOptions } from './schemes.js'

/** The settings for access control. */
type AccessOptions = SchemeOptions & PermissionOptions

const machine = compile(permissionMachine)
const permitted = machine.stateOf('permitted')
const REQUEST: PermissionEvent = { type: 'REQUEST' }

/** The access control of one server. */
export class Access {
  readonly schemes: ReadonlyMap<string, Scheme>
  private readonly grants: Grants

  constructor(readonly options: AccessOptions = { skipAcl: false, x509: false }) {
    this.schemes = buildSchemes(options)
    this.grants = new Grants(this.schemes)
  }

  /**
   * Whether a client with these identities may make a request. A single event takes {@link permissionMachine} to a final
   * state, which is the decision. `PermissionCheck` implements the machine's guards and actions.
   */
  permits(request: AccessRequest, identities: readonly Id[]): boolean {
    // This is a shortcut for the open ACL (`world:anyone` with all permissions), which most znodes share as one object. A
    // request may carry only the znode's ACL or only the parent's, so each of the two defaults to the other.
    const { znode = request.parent, parent = znode } = request
    if (znode === openAcl && parent === openAcl) return true
    const check = new PermissionCheck(request, identities, this.options, this.grants)
    const state = machine.step(machine.initial, check, REQUEST)
    if (!machine.isFinal(state))
      throw new Error(`no decision about ${request.op} in ${machine.stateName(state)}`)
    return state === permitted
  }

  /**
   * Converts the ACL that a client requests into the ACL that the znode stores. Duplicates are removed, and `auth` is
   * replaced by the client's authenticated identities. Returns an error code if the ACL is empty, contains an unknown scheme
   * or a malformed id, or uses `auth` although the client hasn't authenticated.
   */
  fixup(acl: readonly AskedAcl[] | null, identities: readonly Id[]): readonly Acl[] | ErrorCode {
    if (acl === openAcl) return openAcl
    if (acl === null || acl.length === 0) return ErrorCode.InvalidACL // ACL-40, TREE-34, TREE-61
    const fixed: Acl[] = []
    let proved: readonly Id[] | undefined
    for (const entry of dropDuplicates(acl)) {
      const { perms } = entry
      const { scheme, id } = entry.id
      if (scheme === 'auth') {
        // ACL-44
        proved ??= identities.filter((own) => this.schemes.get(own.scheme)?.authenticated)
        if (proved.length === 0) return ErrorCode.InvalidACL
        for (const own of proved) fixed.push({ perms, id: own })
      } else if (id === null) {
        // ACL-45: as in Apache, a null id of a known scheme is a MarshallingError.
        const isKnown = scheme === 'world' || this.schemes.has(scheme)
        return isKnown ? ErrorCode.MarshallingError : ErrorCode.InvalidACL
      } else if (scheme === 'world' ? id === 'anyone' : this.schemes.get(scheme)?.isValid(id) === true) {
        fixed.push({ perms, id: { scheme, id } }) // ACL-41, ACL-42, ACL-43
      } else {
        return ErrorCode.InvalidACL
      }
    }
    return fixed
  }

  /** ACL-51: returns the ACL with each digest's password hash replaced by `x`, for clients that lack the ADMIN permission. */
  masked(acl: readonly Acl[]): readonly Acl[] {
    return acl.map((entry) =>
      entry.id.scheme === 'digest'
        ? { perms: entry.perms, id: { scheme: 'digest', id: entry.id.id.replace(/:.*/g, ':x') } }
        : entry,
    )
  }
}

/**
 * Removes duplicate entries, keeping the first of each (ACL-40). Entries are compared by a string key. It includes the id's
 * length, so that two different pairs of id and scheme can't produce the same key.
 */
function dropDuplicates(acl: readonly AskedAcl[]): readonly AskedAcl[] {
  if (acl.length === 1) return acl
  const seen = new TextSet()
  return acl.filter(({ perms, id: { scheme, id } }) => {
    const before = seen.size
    seen.add(`${perms}:${id?.length}:${id}${scheme}`)
    return seen.size > before
  })
}
