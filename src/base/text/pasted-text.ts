/** Helps the parsers of hand-written files with the characters that web pages and word processors substitute for ASCII. */

/** Replaces tabs, no-break spaces and Unicode's other spaces with ordinary ones. */
export const normalizeSpaces = (text: string): string => text.replaceAll(/[\t\p{Zs}]/gu, ' ')

/** Text in double quotes is data, and keeps its characters. */
export const normalizeUnquotedSpaces = (text: string): string =>
  text.replaceAll(/("[^"\n]*")|[\t\p{Zs}]/gu, (_, quoted?: string) => quoted ?? ' ')

const lookAlikes = [
  ['an invisible character', /(?![\t\r])[\p{Cf}\p{Cc}]/u],
  ['a typographic dash', /[\u2010-\u2015\u2212]/],
  ['a typographic quote', /[\u2018-\u201f]/],
  ['a full-width character', /[\uff01-\uff5e]/],
] as const

/** A suffix for the error about a line, which names its first such character. Empty if it has none. */
export function hintAtLookAlike(line: string): string {
  for (const [at, character] of Array.from(line).entries()) {
    const [name] = lookAlikes.find(([, pattern]) => pattern.test(character)) ?? []
    const code = character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')
    if (name !== undefined) return ` (column ${at + 1} has ${name}, U+${code})`
  }
  return ''
}
