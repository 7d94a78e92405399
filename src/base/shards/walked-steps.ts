/** Coverage counts of the model checker's random walks, merged across threads and shards. Later walks are steered to the rare steps. */

export interface WalkedStep {
  readonly taken: number
  /** A path to a rare step: the index of the chosen successor in each state, such as `2 0 14`. */
  readonly way?: string
}

export type WalkedSteps = Readonly<Record<string, WalkedStep>>

/** A step that was taken more often than this isn't rare, and its path is dropped. */
export const maxRare = 3
/** The maximum number of stored paths. */
const maxWays = 300

/** Adds up what several threads, parts or runs took. The order doesn't matter. */
export function addWalked(all: readonly WalkedSteps[]): WalkedSteps {
  const sums = new Map<string, WalkedStep>()
  for (const [name, step] of all.flatMap((each) => Object.entries(each))) {
    const taken = step.taken + (sums.get(name)?.taken ?? 0)
    const way = shorterWay(sums.get(name)?.way, step.way)
    sums.set(name, taken > maxRare || way === undefined ? { taken } : { taken, way })
  }
  const named = [...sums].sort(([a], [b]) => (a < b ? -1 : 1))
  const rarest = named.filter(([, { way }]) => way !== undefined).sort(([, a], [, b]) => a.taken - b.taken)
  const kept = new Set(rarest.slice(0, maxWays).map(([name]) => name))
  return Object.fromEntries(
    named.map(([name, step]) => [name, kept.has(name) ? step : { taken: step.taken }]),
  )
}

export function shorterWay(a: string | undefined, b: string | undefined): string | undefined {
  if (a === undefined || b === undefined) return a ?? b
  return a.length < b.length || (a.length === b.length && a < b) ? a : b
}
