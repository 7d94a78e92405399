/** Wraps text to a width. Escape sequences have no width. */

const escapes = /\u001b\[[0-9;]*m/g

/** The width of text on a terminal. */
export function widthOf(text: string): number {
  return [...text.replace(escapes, '')].length
}

/** Pads with spaces to a width. */
export function padTo(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)))
}

/** Wraps words into lines of at most this width; a longer word is cut. */
export function wrapWords(text: string, width: number): string[] {
  const room = Math.max(8, width)
  const lines: string[] = []
  let line = ''
  for (const whole of text.split(/\s+/)) {
    let word = whole
    if (line !== '' && widthOf(line) + 1 + widthOf(word) <= room) {
      line += ` ${word}`
      continue
    }
    if (line !== '') lines.push(line)
    while (widthOf(word) > room) {
      lines.push(word.slice(0, room))
      word = word.slice(room)
    }
    line = word
  }
  return line === '' && lines.length > 0 ? lines : [...lines, line]
}

/** Cuts text to a width and marks its end. */
export function cutTo(text: string, width: number): string {
  if (widthOf(text) <= width) return text
  return width <= 1 ? '…'.slice(0, width) : `${[...text].slice(0, width - 1).join('')}…`
}

/** The text if it fits, else its first word, else nothing, but never a part of a number. */
export function wholeOrFirst(text: string, width: number): string {
  if (widthOf(text) <= width) return text
  const [first = ''] = text.split(' ')
  return widthOf(first) <= width ? first : ''
}
