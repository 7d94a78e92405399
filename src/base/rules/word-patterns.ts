/** Patterns that find a search word in the text of rules. */

/** An English word such as "observer", and not a name such as `createTTL` or PROPOSAL. */
export const isPlainWord = (word: string): boolean => /^[A-Za-z][a-z]+$/.test(word)

/** Matches a name with its plural, and a plain word in its regular forms: watch, watches, watched, watching. */
export function wordPattern(word: string): RegExp {
  const escaped = RegExp.escape(word)
  // Messages are written in capitals: a proposal is not a PROPOSAL.
  if (/^[A-Z]{3,}$/.test(word)) return new RegExp(`(?<!\\w)${word}s?(?!\\w)`)
  const forms = isPlainWord(word) ? regularForms(singular(word)) : [`${escaped}s`]
  return new RegExp(`(?<!\\w)(?:${[escaped, ...forms].join('|')})(?!\\w)`, 'i')
}

export const singular = (word: string): string =>
  word.replace(/(?<=..)ies$/, 'y').replace(/(?<=ch|sh|ss|x)es$|(?<=..[^su])s$/, '')

function regularForms(word: string): readonly string[] {
  const stem = word.replace(/e$/, '')
  // The last consonant can double: committed, logging.
  return [`${word}(?:e?s)?`, word.replace(/y$/, 'ie[sd]'), `${stem}{1,2}(?:ed|ing)`]
}
