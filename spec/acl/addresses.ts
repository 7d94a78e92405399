/**
 * Addresses and CIDR blocks of the `ip` scheme, such as `10.0.0.0/8` (ACL-24, ACL-43). An address is parsed to a string of 0s
 * and 1s, and a block to a prefix of such a string.
 */

/** Whether an `ip` id is valid in an ACL. */
export function isBlock(text: string, takesIpv6: boolean): boolean {
  return (takesIpv6 || !text.includes(':')) && parseBlock(text) !== undefined
}

/** Whether an address is in a block of the same IP version. */
export function isInBlock(address: string, block: string): boolean {
  const bits = parseAddress(address)
  const found = parseBlock(block)
  return bits !== undefined && found?.length === bits.length && bits.startsWith(found.prefix)
}

/** Parses a block. `length` is the number of bits in an address, 32 or 128. Without a `/`, the prefix is the entire address. */
function parseBlock(text: string): { readonly length: number; readonly prefix: string } | undefined {
  const slash = text.indexOf('/')
  const bits = parseAddress(slash === -1 ? text : text.slice(0, slash))
  if (bits === undefined) return undefined
  const count = slash === -1 ? String(bits.length) : text.slice(slash + 1)
  if (!isNumber(count, bits.length)) return undefined
  return { length: bits.length, prefix: bits.slice(0, Number(count)) }
}

function parseAddress(text: string): string | undefined {
  if (text.includes(':')) return parseIpv6(text)
  const parts = text.split('.')
  const isAddress = parts.length === 4 && parts.every((part) => isNumber(part, 255))
  return isAddress ? parts.map((part) => binary(Number(part), 8)).join('') : undefined
}

/**
 * Parses an IPv6 address, which consists of eight 16-bit numbers in hexadecimal. `::` stands for one or more numbers that
 * are zero.
 */
function parseIpv6(text: string): string | undefined {
  const halves = text.split('::').map((half) => (half === '' ? [] : half.split(':')))
  const given = halves.flat()
  const missing = 8 - given.length
  if (halves.length > 2 || (halves.length === 2 ? missing < 1 : missing !== 0)) return undefined
  if (!given.every((part) => /^[\da-f]{1,4}$/i.test(part))) return undefined
  const [before = [], behind = []] = halves
  const parts = [...before, ...Array.from({ length: missing }, () => '0'), ...behind]
  return parts.map((part) => binary(Number.parseInt(part, 16), 16)).join('')
}

/** Whether the text is a decimal number from 0 to `max`. Leading zeros and a sign are allowed (ACL-43). */
const isNumber = (text: string, max: number): boolean =>
  /^[+-]?\d+$/.test(text) && Number(text) >= 0 && Number(text) <= max

const binary = (value: number, digits: number): string => Math.abs(value).toString(2).padStart(digits, '0')
