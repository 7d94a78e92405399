/** Joins words as a sentence lists them: `a, b and c`. */
export function joinWords(words: readonly string[], conjunction = 'and'): string {
  return [words.slice(0, -1).join(', '), ...words.slice(-1)].filter(Boolean).join(` ${conjunction} `)
}
