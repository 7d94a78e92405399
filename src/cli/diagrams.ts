/** `zoospec diagrams`: draws the state machines into a folder. */
import { mkdir, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { findRoot } from '../base/io/read-rules.js'
import { numbered } from '../base/text/format-numbers.js'
import { draw, diagramName, formats } from '../diagram/draw.js'
import { drawChanged, drawChangedFullDiagram } from '../diagram/io/kept-drawings.js'
import { machines } from '../diagram/machines.js'
import { fullDiagramSources } from '../diagram/full/full-diagrams.js'
import * as flag from './arguments/flag.js'
import { defineSyntax, parseArguments } from './arguments/syntax.js'
import { progress, terminal } from './terminal/output.js'
import { unexpected } from './usage.js'

export const syntax = defineSyntax({
  usage: 'diagrams --out DIR [--format FORMAT] [--only NAME]',
  about:
    'Draws every state machine of the spec and of the server, with the event, guard, actions and rules of each transition. In the format svg, it also writes the simpler diagrams that describe the transitions in plain words.',
  flags: {
    out: flag.required(
      flag.outputFolder('write the diagrams to DIR, which is created if it is missing'),
      'diagrams needs --out DIR',
    ),
    format: flag.choice(
      'FORMAT',
      "write svg, mermaid (Markdown pages), dot (for Graphviz) or json (for Stately's xstate tools)",
      formats,
      { default: 'svg' },
    ),
    only: flag.text(
      'NAME',
      "draw only one diagram, such as spec-session (the spec's session machine) or poster-session (the same in plain words)",
    ),
  },
})

export async function main(args: readonly string[]): Promise<number> {
  const { out, format, only } = parseArguments(syntax, args).flags
  const chosen = machines.filter((machine) => only === undefined || diagramName(machine) === only)
  const allFullDiagrams = format === 'svg' ? fullDiagramSources() : []
  const fullDiagrams = allFullDiagrams.filter(({ name }) => only === undefined || name === `${only}.svg`)
  if (chosen.length + fullDiagrams.length === 0) {
    const names = [...machines.map(diagramName), ...allFullDiagrams.map(({ name }) => basename(name, '.svg'))]
    unexpected('--only', only!, `one of ${names.join(', ')}`)
  }
  await mkdir(out, { recursive: true })
  const kept = join(findRoot(), 'docs/diagrams')
  const output = terminal()
  let count = 0
  const save = async (name: string, text: string) => {
    await writeFile(join(out, name), text)
    progress(output, `${numbered(++count, 'file')} written`)
  }
  for (const machine of chosen) {
    const files = await (format === 'svg' ? drawChanged(machine, kept) : draw(machine, format))
    for (const { name, text } of files) await save(name, text)
  }
  for (const fullDiagram of fullDiagrams)
    await save(fullDiagram.name, await drawChangedFullDiagram(fullDiagram, kept))
  progress(output, '')
  output.write(`${numbered(count, 'file')} in ${out}\n`)
  return 0
}
