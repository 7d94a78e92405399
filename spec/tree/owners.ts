/** Encodes and decodes a znode's `ephemeralOwner` field: none, a session, a container, or a TTL (TREE-30 to TREE-33). */
import type { SessionId } from '../vocabulary/index.js'
import type { Settings } from './tree-types.js'

/** The owner of every container. */
export const containerOwner = -(1n << 63n)

/** The longest TTL, in milliseconds: 40 bits. */
export const maxTtl = (1n << 40n) - 1n

const ttlOwner = -(1n << 56n)

/** The owner for a TTL in milliseconds. */
export const ownerOfTtl = (ttl: bigint): bigint => ttlOwner | ttl

/** The TTL of an owner, in milliseconds; undefined if it has none. */
export function ttlOf(owner: bigint, settings: Pick<Settings, 'extendedTypes'>): bigint | undefined {
  if (!settings.extendedTypes) return undefined
  return owner >= ttlOwner && owner <= (ttlOwner | maxTtl) ? owner & maxTtl : undefined
}

/** The session that owns a znode; undefined when none does. */
export function sessionOf(owner: bigint, settings: Pick<Settings, 'extendedTypes'>): SessionId | undefined {
  if (owner === 0n || owner === containerOwner || ttlOf(owner, settings) !== undefined) return undefined
  return owner
}
