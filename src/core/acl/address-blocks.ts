/** Parses and matches the ids of the ACL scheme `ip`: IPv4 and IPv6 addresses, and CIDR blocks such as `10.0.0.0/8` (ACL-43). */

/** An address as groups of bits: four groups of 8 for IPv4, or eight of 16 for IPv6. */
type Address = readonly number[]

const bitsPerGroup = (address: Address): number => (address.length === 4 ? 8 : 16)

export const isBlock = (text: string): boolean => parseBlock(text) !== undefined

/** ACL-24: an IPv4 address matches only IPv4 blocks, and likewise for IPv6. */
export function isInBlock(addressText: string, blockText: string): boolean {
  const address = parseAddress(addressText)
  const block = parseBlock(blockText)
  if (address === undefined || block?.address.length !== address.length) return false
  return address.every(
    (group, at) => (group ^ block.address[at]!) >> countIgnored(address, at, block.bits) === 0,
  )
}

/**
 * Returns a list with the key under which `grants.ts` indexes a CIDR block. Equal blocks have the same key. The list is
 * empty if the block is invalid.
 */
export function listBlockKeys(text: string): string[] {
  const block = parseBlock(text)
  return block === undefined ? [] : [formatBlock(block.address, block.bits)]
}

/** Returns the index keys of all CIDR blocks that contain an address, one for each prefix length. */
export function listAddressKeys(text: string): string[] {
  const address = parseAddress(text)
  if (address === undefined) return []
  return Array.from({ length: address.length * bitsPerGroup(address) + 1 }, (_, bits) =>
    formatBlock(address, bits),
  )
}

/**
 * Returns a compact key for a block, which isn't meant for display. Its first character encodes the prefix length, and each
 * further character encodes those bits of one group that lie within the prefix.
 */
function formatBlock(address: Address, bits: number): string {
  return String.fromCharCode(bits, ...address.map((group, at) => group >> countIgnored(address, at, bits)))
}

/** The number of low bits of the group at index `at` that lie outside a prefix of length `bits`. */
function countIgnored(address: Address, at: number, bits: number): number {
  const width = bitsPerGroup(address)
  return Math.min(width, Math.max(0, (at + 1) * width - bits))
}

function parseBlock(text: string): { address: Address; bits: number } | undefined {
  const [head, length, more] = text.split('/', 3)
  const address = parseAddress(head!)
  if (address === undefined || more !== undefined) return undefined
  const all = address.length * bitsPerGroup(address)
  const bits = length === undefined ? all : parseNumber(length, all)
  return bits === undefined ? undefined : { address, bits }
}

/**
 * Here and in `parseIpv6`, `split` returns at most one part more than a valid address has. That is enough to detect extra
 * parts, and avoids splitting all of a huge string.
 */
function parseAddress(text: string): Address | undefined {
  if (text.includes(':')) return parseIpv6(text)
  const numbers = text.split('.', 5).map((part) => parseNumber(part, 255))
  return numbers.length === 4 && numbers.every((each) => each !== undefined) ? numbers : undefined
}

function parseIpv6(text: string): Address | undefined {
  const [head = [], tail, more] = text.split('::', 3).map((half) => (half === '' ? [] : half.split(':', 9)))
  const zeros = 8 - head.length - (tail?.length ?? 0)
  if (more !== undefined || (tail === undefined ? zeros !== 0 : zeros < 1)) return undefined
  const groups = [...head, ...new Array<string>(zeros).fill('0'), ...(tail ?? [])]
  return groups.every((group) => /^[\da-f]{1,4}$/i.test(group))
    ? groups.map((group) => parseInt(group, 16))
    : undefined
}

/** Parses a number as Java does, which allows a sign and any number of leading zeros (ACL-43). */
function parseNumber(text: string, max: number): number | undefined {
  const value = /^[+-]?\d+$/.test(text) ? Number(text) : -1
  return value >= 0 && value <= max ? value : undefined
}
