/** Colours with a meaning: new, old, broken, a rule's id. No colours if the output is not a terminal. */
import picocolors from 'picocolors'
import { widthOf } from './wrap-lines.js'

type Dye = (text: string) => string

export interface Paint {
  /** A title or a step. */
  readonly strong: Dye
  /** Text that can be skipped. */
  readonly faint: Dye
  /** Broken, lost, crashed. */
  readonly bad: Dye
  /** Holds, or a new value. */
  readonly good: Dye
  /** An old value, or an uncertain result. */
  readonly old: Dye
  /** Rule ids, as in diagrams. */
  readonly rule: Dye
}

function createPaint(hasColors: boolean): Paint {
  const { bold, dim, red, green, yellow, cyan } = picocolors.createColors(hasColors)
  return { strong: bold, faint: dim, bad: red, good: green, old: yellow, rule: cyan }
}

/** Without colours. */
export const noPaint = createPaint(false)

type Environment = Readonly<Record<string, string | undefined>>

/** Whether a stream is a terminal with colours, and NO_COLOR is not set (https://no-color.org). */
export function supportsColor(stream: { readonly isTTY?: boolean }, environment: Environment): boolean {
  const refused = (environment['NO_COLOR'] ?? '') !== '' || environment['TERM'] === 'dumb'
  return stream.isTTY === true && !refused
}

/** Colours for a terminal; none for a file or a pipe, or if they are disabled. */
export const paintFor = (stream: { readonly isTTY?: boolean }, environment: Environment): Paint =>
  supportsColor(stream, environment) ? createPaint(true) : noPaint

/** The appearance of text: the available width, and the colours. */
export interface Look {
  readonly width: number
  readonly paint: Paint
}

// Wraps words with different colours. The colours are added after wrapping, because escape sequences have no width.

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
  let freeWidth = 0
  const put = (word: string, dye: ColoredWord[1]) => {
    const painted = dye === null ? word : paint[dye](word)
    const isNext = lines.length > 0 && widthOf(word) < freeWidth
    if (isNext) lines[lines.length - 1] += ` ${painted}`
    else lines.push(painted)
    freeWidth = (isNext ? freeWidth - 1 : width) - widthOf(word)
  }
  for (const phrase of phrases) {
    const whole = phrase.reduce((sum, [word]) => sum + widthOf(word) + 1, -1)
    if (whole >= freeWidth && whole <= width) freeWidth = 0
    for (const [word, dye] of phrase)
      for (let rest = word; rest !== ''; rest = rest.slice(width)) put(rest.slice(0, width), dye)
  }
  return lines
}
