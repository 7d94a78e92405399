/** Sorts, selects and formats server names for the post-mortem's messages: `servers 1, 2 and 3`. */

export const inOrder = (names: Iterable<string>): string[] =>
  [...new Set(names)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))

/** `server 1`, `servers 1, 2 and 3`. */
export function named(names: Iterable<string>): string {
  const all = inOrder(names)
  return all.length === 1 ? `server ${all[0]}` : `servers ${all.slice(0, -1).join(', ')} and ${all.at(-1)}`
}

/** The servers as the subject of a verb: `server 1 has`, `servers 1 and 2 have`. */
export function doing(names: Iterable<string>, one: string, several: string): string {
  const all = inOrder(names)
  return `${named(all)} ${all.length === 1 ? one : several}`
}

export const namesOf = (servers: readonly { readonly name: string }[]): string[] =>
  servers.map(({ name }) => name)

export const those = <Server extends { name: string }>(
  servers: readonly Server[],
  names: readonly string[],
) => servers.filter(({ name }) => names.includes(name))
