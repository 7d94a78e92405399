/** Puts any text into Markdown so that GitHub shows it as it is: no markup, link, mention or formula. */

const plainWord = /^[\p{L}\p{N}(){},.;:'’"?!=%/+-]*$/u
/** GitHub turns these into links and emoji. */
const linked = /:\/\/|www\.|:[\w+-]+:/i

/** Text for a heading, a table's cell or a sentence, but not for the start of a line. Words with special characters become code. */
export const markdownText = (text: string): string =>
  text
    .split(/\s+/)
    .map((word) =>
      plainWord.test(word) && !linked.test(word)
        ? word
        : `<code>${word.replace(/[^\p{L}\p{N}]/gu, (character) => `&#${character.codePointAt(0)};`)}</code>`,
    )
    .join(' ')

/** A code block whose fence is longer than any in the text. */
export function fenced(language: string, text: string): string {
  const longest = Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length))
  const fence = '`'.repeat(longest + 1)
  return `${fence}${language}\n${text.trimEnd()}\n${fence}`
}
