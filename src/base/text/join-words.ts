/** Joins words as a sentence lists them: `a, b and c`. */
export function joinWords(words: readonly (string | number)[], conjunction = 'and'): string {
  return [words.slice(0, -1).join(', '), words.slice(-1).join()].filter(Boolean).join(` ${conjunction} `)
}
