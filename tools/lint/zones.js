// The kinds of code, which decide what a file may import and whether it may touch the outside.

/** @returns the zone of a path from the checkout, or undefined if the file may import anything */
export function zoneOf(path) {
  if (path.startsWith('spec/')) return 'spec'
  if (!path.startsWith('src/') || path.startsWith('src/cli/')) return undefined
  const isImplementation = /^src\/(base|core|client|server|postmortem)\//.test(path)
  if (path.includes('/io/')) return isImplementation ? 'io of the implementation' : 'io'
  if (/^src\/(check|simulate\/on-servers)\//.test(path)) return 'checker'
  if (!isImplementation) return 'both'
  return path.startsWith('src/client/') ? 'client' : 'core'
}

export const outside = 'Cores are sans-I/O: only folders named io, and src/cli, touch the outside.'
