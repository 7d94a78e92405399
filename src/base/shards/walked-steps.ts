/** The steps that random walks took, by name. Later walks prefer the rare ones. */

export interface WalkedStep {
  readonly taken: number
  /** How to repeat a rare step: for each step of its walk, the place among the possible ones, such as `2 0 14`. */
  readonly way?: string
}

export type WalkedSteps = Readonly<Record<string, WalkedStep>>

/** A step that was taken more often than this needs no way. */
export const maxRare = 3
/** Ways that are kept. */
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
