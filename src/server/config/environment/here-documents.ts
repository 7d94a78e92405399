/** Separates the here-documents of a shell script from its statements: their lines are text, whatever they look like. */

export interface HereDocument {
  /** Its first line, from 1. */
  readonly line: number
  readonly text: string
}

const operator = /<<(-?)[ \t]*(?:"([^"\n]+)"|'([^'\n]+)'|\\?([\w.-]+))/

/** @returns the script with empty lines for its documents, so that all others keep their numbers */
export function separateHereDocuments(text: string): {
  readonly script: string
  readonly documents: readonly HereDocument[]
} {
  const lines = text.split('\n')
  const documents: HereDocument[] = []
  for (let at = 0; at < lines.length; at++) {
    if (/^\s*#/.test(lines[at]!)) continue
    const [found, tabs, ...names] = operator.exec(lines[at]!.replaceAll('<<<', '')) ?? []
    if (found === undefined) continue
    const name = names.find((each) => each !== undefined)
    const end = lines.findIndex(
      (line, index) => index > at && (tabs === '' ? line : line.replace(/^\t+/, '')) === name,
    )
    // Without its last line it is a shift in arithmetic, or words in quotes.
    if (end === -1) continue
    documents.push({ line: at + 2, text: lines.slice(at + 1, end).join('\n') })
    lines.fill('', at + 1, end + 1)
    at = end
  }
  return { script: lines.join('\n'), documents }
}
