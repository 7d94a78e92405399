/** Colours with a meaning: new, old, broken, a rule's id. No colours if the output is not a terminal. */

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

const plain: Dye = (text) => text
const dye =
  (on: number, off: number): Dye =>
  (text) =>
    text === '' ? '' : `\u001b[${on}m${text}\u001b[${off}m`

/** Without colours. */
export const noPaint: Paint = {
  strong: plain,
  faint: plain,
  bad: plain,
  good: plain,
  old: plain,
  rule: plain,
}

const colours: Paint = {
  strong: dye(1, 22),
  faint: dye(2, 22),
  bad: dye(31, 39),
  good: dye(32, 39),
  old: dye(33, 39),
  rule: dye(36, 39),
}

type Environment = Readonly<Record<string, string | undefined>>

/** Whether a stream is a terminal with colours, and NO_COLOR is not set (https://no-color.org). */
export function supportsColor(stream: { readonly isTTY?: boolean }, environment: Environment): boolean {
  const refused = (environment['NO_COLOR'] ?? '') !== '' || environment['TERM'] === 'dumb'
  return stream.isTTY === true && !refused
}

/** Colours for a terminal; none for a file or a pipe, or if they are disabled. */
export const paintFor = (stream: { readonly isTTY?: boolean }, environment: Environment): Paint =>
  supportsColor(stream, environment) ? colours : noPaint

/** The appearance of text: the available width, and the colours. */
export interface Look {
  readonly width: number
  readonly paint: Paint
}
