// The kinds of code, which decide what a file may import and whether it may touch the outside.

/** Folders that see both spec and implementation: they compare, draw, break or measure. */
const both = /^src\/(conform|earlier|scenario|rules|watch|site|browser|diagram|cli|simulate)\//

/** @returns the zone of a path from the checkout, or undefined if the file may import anything */
export function zoneOf(path) {
  if (path.startsWith('spec/')) return 'spec'
  if (!path.startsWith('src/') || path === 'src/index.ts' || both.test(path)) return undefined
  if (path.startsWith('src/runtime/check/')) return 'runtime of the checker'
  if (path.startsWith('src/runtime/')) return 'runtime'
  if (path.startsWith('src/check/')) return 'checker'
  return path.startsWith('src/client/') ? 'client' : 'core'
}

export const outside = 'Cores are sans-I/O: only src/runtime touches the outside.'
