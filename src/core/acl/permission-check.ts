/**
 * This class implements the guards and actions of `permission-machine.ts`. Each instance serves one decision.
 *
 * The machine tries the `is…` guards, sets the required permission with `need…`, and selects the ACL with `use…`. The
 * request is then permitted if `aclIsSkipped`, `listIsEmpty`, `clientIsSuper` or `someEntryPermits` holds.
 */
import { type Acl, type Id, Perms, unknownAcl } from '../../../spec/vocabulary/index.js'
import type { Grants } from './grants.js'

/**
 * An operation, with the ACLs of its znode and of the parent. `read` stands for `getData`, `getChildren` and the other requests
 * that need READ in every release. Requests that never need a permission are not checked.
 */
export type AccessRequest =
  | { readonly op: 'create' | 'delete'; readonly parent: readonly Acl[]; readonly znode?: readonly Acl[] }
  | {
      readonly op: 'setData' | 'read' | 'exists' | 'getACL' | 'setACL'
      readonly znode: readonly Acl[]
      readonly parent?: readonly Acl[]
    }

export type PermissionEvent = { readonly type: 'REQUEST' }

export interface PermissionOptions {
  /** `skipACL`: all clients may do everything. */
  readonly skipAcl: boolean
  /** TREE-72: whether `exists` needs the permission READ. That depends on the release of ZooKeeper. */
  readonly existsNeedsRead?: boolean
}

export class PermissionCheck {
  /** The ACL to check, and the `Perms` bits of which it must grant at least one. The initial `unknownAcl` grants nothing. */
  private acl = unknownAcl
  private perms = 0

  constructor(
    private readonly request: AccessRequest,
    private readonly identities: readonly Id[],
    private readonly options: PermissionOptions,
    private readonly grants: Grants,
  ) {}

  isCreate(): boolean {
    return this.request.op === 'create'
  }

  isDelete(): boolean {
    return this.request.op === 'delete'
  }

  isSetData(): boolean {
    return this.request.op === 'setData'
  }

  isRead(): boolean {
    return this.request.op === 'read'
  }

  isExists(): boolean {
    return this.request.op === 'exists' && this.options.existsNeedsRead === true
  }

  isGetAcl(): boolean {
    return this.request.op === 'getACL'
  }

  isSetAcl(): boolean {
    return this.request.op === 'setACL'
  }

  /**
   * Whether the request needs no permission. `permissionMachine` tries `isExists` first, so an `exists` only gets here in
   * releases where it doesn't need READ.
   */
  needsNone(): boolean {
    return this.request.op === 'exists'
  }

  needCreate(): void {
    this.perms = Perms.CREATE
  }

  needDelete(): void {
    this.perms = Perms.DELETE
  }

  needWrite(): void {
    this.perms = Perms.WRITE
  }

  needRead(): void {
    this.perms = Perms.READ
  }

  needReadOrAdmin(): void {
    this.perms = Perms.READ | Perms.ADMIN
  }

  needAdmin(): void {
    this.perms = Perms.ADMIN
  }

  useParentAcl(): void {
    this.acl = this.request.parent ?? unknownAcl
  }

  useZnodeAcl(): void {
    this.acl = this.request.znode ?? unknownAcl
  }

  aclIsSkipped(): boolean {
    return this.options.skipAcl
  }

  listIsEmpty(): boolean {
    return this.acl.length === 0
  }

  clientIsSuper(): boolean {
    return this.grants.hasSuper(this.identities)
  }

  someEntryPermits(): boolean {
    return this.grants.hasEntry(this.acl, this.perms, this.identities)
  }
}
