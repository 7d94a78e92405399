/** Sums c8's coverage by folder, and compares it with the floors. */

/** A file's entry in c8's `json-summary`. */
export type FileCoverage = Readonly<Record<Measure, { readonly total: number; readonly covered: number }>>
type Measure = keyof typeof floors

/** Percent, for each core folder. docs/architecture.md states them. */
export const floors = { lines: 98, branches: 93 }
const measures = ['lines', 'branches'] as const

export const coreFolders = ['election', 'broadcast', 'session', 'watcher', 'acl', 'tree', 'storage']

/** The path of a core folder below `src` and `test`. */
export const pathOfCore = (name: string): string => `${name === 'storage' ? 'server' : 'core'}/${name}`

/**
 * @param files by their paths from the checkout
 * @returns a table for people, and a line for each floor that is missed
 */
export function validateCoverage(files: Readonly<Record<string, FileCoverage>>): {
  readonly table: string
  readonly missed: readonly string[]
} {
  const percent = (folder: string, measure: Measure): number => {
    const own = Object.entries(files).filter(([path]) => path.startsWith(`${folder}/`))
    const sum = (field: 'total' | 'covered') => own.reduce((sum, [, file]) => sum + file[measure][field], 0)
    // A folder without files has moved, and must not pass unmeasured.
    return Math.floor((1000 * sum('covered')) / Math.max(1, sum('total'))) / 10
  }
  const core = coreFolders.map((name) => `src/${pathOfCore(name)}`)
  const row = (name: string, cells: readonly string[]) =>
    name.padEnd(20) + cells.map((cell) => cell.padStart(10)).join('')
  const rows = [...core, 'src', 'spec'].map((folder) =>
    row(
      folder,
      measures.map((measure) => `${percent(folder, measure).toFixed(1)} %`),
    ),
  )
  const missed = core.flatMap((folder) =>
    measures
      .filter((measure) => percent(folder, measure) < floors[measure])
      .map(
        (measure) =>
          `${folder}: ${percent(folder, measure)} % of ${measure} are covered, the floor is ${floors[measure]} %`,
      ),
  )
  return { table: [row('folder', measures), ...rows].join('\n'), missed }
}
