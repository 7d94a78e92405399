/** Wraps words with different colours. The colours are added after wrapping, because escape sequences have no width. */
import type { Paint } from './colors.js'
import { widthOf } from './wrap-lines.js'

/** A word and its colour; null: none. */
export type ColoredWord = readonly [word: string, dye: keyof Paint | null]

/** A text's words in one colour. */
export const colored = (text: string, dye: ColoredWord[1]): readonly ColoredWord[] =>
  text.split(/\s+/).flatMap((word): ColoredWord[] => (word === '' ? [] : [[word, dye]]))

/** Wraps phrases into lines of at most this width. A phrase that fits on one line is not wrapped; a longer word is cut. */
export function wrapPhrases(
  phrases: readonly (readonly ColoredWord[])[],
  width: number,
  paint: Paint,
): readonly string[] {
  const lines: string[] = []
  let room = 0
  const put = (word: string, dye: ColoredWord[1]) => {
    const painted = dye === null ? word : paint[dye](word)
    const isNext = lines.length > 0 && widthOf(word) < room
    if (isNext) lines[lines.length - 1] += ` ${painted}`
    else lines.push(painted)
    room = (isNext ? room - 1 : width) - widthOf(word)
  }
  for (const phrase of phrases) {
    const whole = phrase.reduce((sum, [word]) => sum + widthOf(word) + 1, -1)
    if (whole >= room && whole <= width) room = 0
    for (const [word, dye] of phrase)
      for (let rest = word; rest !== ''; rest = rest.slice(width)) put(rest.slice(0, width), dye)
  }
  return lines
}
