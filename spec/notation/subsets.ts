/** The power set, with which the spec enumerates quorums and nondeterministic choices. */

/** Every subset, the empty one first. Each keeps the order of the values. */
export const subsets = <Value>(values: readonly Value[]): readonly (readonly Value[])[] =>
  Array.from({ length: 2 ** values.length }, (_, chosen) => values.filter((__, at) => (chosen >> at) & 1))
