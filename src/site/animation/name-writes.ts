/** Names transactions in the animations' texts. Writes and reconfigs share one sequence of numbers. */

/** `write 1, 2`, or `reconfig 1 and write 2`. @param reconfigs the numbers that belong to reconfigs */
export function nameWrites(numbers: readonly (number | string)[], reconfigs: readonly string[] = []): string {
  const all = numbers.map(String)
  return all.some((each) => reconfigs.includes(each))
    ? all.map((each) => `${reconfigs.includes(each) ? 'reconfig' : 'write'} ${each}`).join(' and ')
    : `write ${all.join(', ')}`
}
