/** Wraps, pads and cuts text to a width. Escape sequences have no width. */

const escapes = /\u001b\[[0-9;]*m/g

/** The width of text on a terminal. */
export function widthOf(text: string): number {
  return [...text.replace(escapes, '')].length
}

/** Pads with spaces to a width. */
export function padTo(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)))
}

/**
 * Formats a table: each column is as wide as its longest cell, and two spaces separate columns. Cells are plain text.
 * @param isRight whether a column is aligned to the right; a last column that isn't gets no padding
 */
export function alignColumns(
  rows: readonly (readonly string[])[],
  isRight: (column: number) => boolean = () => false,
): string[] {
  const widths = columnWidths(rows)
  const pad = (cell: string, column: number) => {
    if (isRight(column)) return cell.padStart(widths[column]!)
    return column === widths.length - 1 ? cell : cell.padEnd(widths[column]!)
  }
  return rows.map((row) => row.map(pad).join('  '))
}

export const columnWidths = (rows: readonly (readonly string[])[]): number[] =>
  (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)))

/** Wraps words into lines of at most this width; a longer word is cut. */
export function wrapWords(text: string, width: number): string[] {
  const freeWidth = Math.max(8, width)
  const lines: string[] = []
  let line = ''
  for (const whole of text.split(/\s+/)) {
    let word = whole
    if (line !== '' && widthOf(line) + 1 + widthOf(word) <= freeWidth) {
      line += ` ${word}`
      continue
    }
    if (line !== '') lines.push(line)
    while (widthOf(word) > freeWidth) {
      lines.push(word.slice(0, freeWidth))
      word = word.slice(freeWidth)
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
