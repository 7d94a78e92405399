/**
 * How much of a check runs: a part before a change lands, all of it in `npm run test:night`. The sample number and
 * the seed choose the part, and `SEED=7 SAMPLE=3 npm test` repeats a run.
 */
export const isNight = process.env['NIGHT'] !== undefined

/** A plain `npm test` leaves large runs to the gate. */
export const isSmall = process.env['SMALL_RUNS'] !== undefined

/** The seed of this test run. The runner chooses and prints it. */
export const seed = Number(process.env['SEED'] ?? 1)

/** The gate's seed is fixed, so only this number moves its samples. The runner derives it from the commit, and prints it. */
export const sampleNumber = Number(process.env['SAMPLE'] ?? 0)

/** `WHOLE_LISTS=1` runs every item of each list, without the night's other work. */
const asksForWholeLists = Boolean(process.env['WHOLE_LISTS'])

export const runsWholeLists = isNight || asksForWholeLists

/** The number of runs of a property, or of seeds. */
export const runs = (all: number): number => (isNight ? all : Math.ceil(all / 5))

/** The first of `count` consecutive seeds for simulations. Each seed of a test run has a block of its own. */
export const firstSeed = (count: number): number => 1 + ((Math.abs(seed - 1) * count) % 2 ** 30)

/** Every n-th item. `turn` chooses the first one, and the list wraps around, so that all samples have the same size. */
export function sampleBy<Item>(turn: number, items: readonly Item[], every: number): readonly Item[] {
  const distance = (at: number): number => (at - (turn % items.length) + items.length) % items.length
  return items.filter((_, at) => distance(at) % every === 0)
}

/** The items that one test goes through. If each item has a test of its own, `rotate` also reports the others as skipped. */
export const sampleOf = <Item>(items: readonly Item[], every = 5): readonly Item[] =>
  runsWholeLists ? items : sampleBy(seed + sampleNumber, items, every)

/** The same for a list that would take hours, so that even the nightly run takes a sample. */
export const nightlySampleOf = <Item>(items: readonly Item[], every = 5): readonly Item[] =>
  asksForWholeLists ? items : sampleBy(seed + sampleNumber, items, every)
