/** The kinds of znodes that `ephemeralOwner` encodes: persistent, ephemeral, container or TTL. */

/** The owner of every container. */
export const containerOwner = -(1n << 63n)

/** The longest time to live: milliseconds, 40 bits. */
const maxTtl = (1n << 40n) - 1n

const ttlMask = -(1n << 56n)
const reservedBits = 0xffffn << 40n

type ZnodeKind = 'persistent' | 'ephemeral' | 'container' | 'ttl'

/** Which owners are times to live. */
export interface TtlOptions {
  /** `extendedTypesEnabled`: whether there are TTL nodes. */
  readonly extendedTypes: boolean
  /** `emulate353TTLNodes`: whether the marks of release 3.5.3 count, too (FILES-47). */
  readonly emulate353TtlNodes?: boolean
}

/** TREE-23, TREE-43: the kind of znode that an owner encodes. Without `extendedTypes`, none is a TTL node. */
export function kindOf(owner: bigint, options: TtlOptions): ZnodeKind {
  if (owner === 0n) return 'persistent'
  if (owner === containerOwner) return 'container'
  if (!options.extendedTypes) return 'ephemeral'
  return (options.emulate353TtlNodes ? owner < 0n : isTtlOwner(owner)) ? 'ttl' : 'ephemeral'
}

/** Whether an owner is a time to live where there are TTL nodes. */
export function isTtlOwner(owner: bigint): boolean {
  return (owner & ttlMask) === ttlMask && (owner & reservedBits) === 0n
}

/** TREE-32: whether a time to live can be stored. */
export function isValidTtl(ttl: bigint): boolean {
  return ttl > 0n && ttl <= maxTtl
}

/** The owner that encodes a time to live, in milliseconds. */
export function ownerOfTtl(ttl: bigint): bigint {
  return ttlMask | ttl
}

/** The time to live that an owner encodes, in milliseconds. */
export function ttlOf(owner: bigint): number {
  return Number(owner & maxTtl)
}
