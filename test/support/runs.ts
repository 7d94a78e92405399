/**
 * How much of a check is done: a fifth in `npm test`, `npm run test:long` and before a change lands, all of it in
 * `npm run test:night`. The part is always the same, so that a failure can be repeated.
 */
export const isNight = process.env['NIGHT'] !== undefined

/** The seed of this test run. The runner chooses and prints it; `SEED=7 npm test` repeats a run. */
export const seed = Number(process.env['SEED'] ?? 1)

/** The number of runs of a property, or of seeds. */
export const runs = (all: number): number => (isNight ? all : Math.ceil(all / 5))

/** Every fifth of a list of like cases, or every n-th. */
export const sampleOf = <Item>(items: readonly Item[], every = 5): readonly Item[] =>
  isNight ? items : items.filter((_, at) => at % every === 0)

/** Declares tests only at night. */
export const atNight = <Declare>(declare: Declare): Declare => (isNight ? declare : ((() => {}) as Declare))
