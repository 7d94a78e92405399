/** Truncates the transcript of a client case for the report: some lines have a megabyte, and some clients connect thousands of times. */

const maxLineLength = 200
/** Lines that are kept at the start and at the end. */
const kept = 30

export const clipped = (line: string): string =>
  line.length > maxLineLength ? `${line.slice(0, maxLineLength)}…` : line

export function shortened(lines: readonly string[]): readonly string[] {
  if (lines.length <= 2 * kept + 1) return lines
  return [...lines.slice(0, kept), `  … ${lines.length - 2 * kept} more lines`, ...lines.slice(-kept)]
}
