/** Formats the spec's Markdown for a terminal: paragraphs and list items are wrapped, code and tables stay unchanged. */
import { wrapWords } from './wrap-lines.js'

export function markdownLines(markdown: string, width: number): readonly string[] {
  const lines: string[] = []
  let paragraph = ''
  const end = () => {
    if (paragraph === '') return
    const [, bullet = '', text = ''] = /^((?:- |\d+\. )?)([^]*)$/.exec(paragraph)!
    const wrapped = wrapWords(plain(text), width - bullet.length)
    lines.push(...wrapped.map((line, at) => (at === 0 ? bullet : ' '.repeat(bullet.length)) + line))
    paragraph = ''
  }
  let isCode = false
  for (const line of markdown.split('\n')) {
    const isFence = line.startsWith('```')
    if (isFence || isCode || line.startsWith('|') || line.trim() === '') {
      end()
      if (isFence) isCode = !isCode
      else lines.push(line)
      continue
    }
    if (/^(- |\d+\. )/.test(line)) end()
    paragraph += `${paragraph === '' ? '' : ' '}${line.trim()}`
  }
  end()
  return lines
}

/** Removes links and bold type, which a terminal doesn't show. Backquotes stay, because they mark names. */
function plain(text: string): string {
  return text.replaceAll(/\[([^\]]+)\]\([^)]+\)/g, '$1').replaceAll('**', '')
}
