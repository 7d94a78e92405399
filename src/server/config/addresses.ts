/** Hosts and ports as `zoo.cfg` writes them. */

/** The patterns in this file avoid backtracking, because a `reconfig` may bring a very long address (WIRE-85). */
const ipv6 = /^[\da-f]*:[\da-f.]*:[\da-f:.]*(%\w+)?$/i

/** A host for sockets: without the brackets of an IPv6 address. Undefined for an invalid one. */
export function plainHost(text: string): string | undefined {
  const [, bracketed] = /^\[(.*)\]$/.exec(text) ?? []
  if (bracketed !== undefined) return ipv6.test(bracketed) ? bracketed : undefined
  if (ipv6.test(text)) return text
  return text === '' || /[\s:[\]]/.test(text) ? undefined : text
}

/** Splits at colons outside brackets, and keeps empty parts: `[::1]:2888:` has `[::1]`, `2888` and `''`. */
export function colonParts(text: string): readonly string[] {
  return text.match(/\[[^[\]]*\]|[^:]+|(?<=^|:)(?=:|$)/g) ?? []
}

/** A port of 1 to 65535; undefined when it is none. */
export function portOf(text: string | undefined): number | undefined {
  const port = Number(text)
  return text !== undefined && /^\d+$/.test(text) && port >= 1 && port <= 65_535 ? port : undefined
}
