// `npm run generate architecture`: draws the folders of `src` and their imports into `docs/architecture.md`, from the imports themselves.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { importsOf, pathFrom, sourceFiles } from './imports.js'
import { layerOf, layers } from './layers.js'

const begin = '<!-- Drawn from the imports by `npm run generate architecture`. -->'
const end = '<!-- End of what is drawn. -->'

/** The folder of `src` that a layer belongs to. */
const boxOf = (layer) => /^src\/(\w+)/.exec(layer)?.[1]

/** The layers that each layer imports, except itself. */
function arrowsOf(checkout) {
  const arrows = new Map(layers.map((layer) => [layer, new Set()]))
  for (const file of sourceFiles(checkout, ['src'])) {
    const from = layerOf(pathFrom(checkout, file))
    for (const imported of from === undefined ? [] : importsOf(file)) {
      const to = layerOf(pathFrom(checkout, imported))
      if (to !== undefined && to !== from) arrows.get(from).add(to)
    }
  }
  return arrows
}

/** The arrows between the boxes, without those that follow from others. */
function drawnArrows(arrows) {
  const below = new Map()
  for (const [from, all] of arrows) {
    const box = boxOf(from)
    if (box === undefined) continue
    const reached = below.get(box) ?? new Set()
    for (const to of all) if (boxOf(to) !== undefined && boxOf(to) !== box) reached.add(boxOf(to))
    below.set(box, reached)
  }
  const leads = (from, to) => [...below.get(from)].some((next) => next === to || leads(next, to))
  return [...below].flatMap(([from, all]) =>
    [...all]
      .filter((to) => ![...all].some((other) => other !== to && leads(other, to)))
      .map((to) => [from, to]),
  )
}

function mermaidOf(arrows) {
  const lines = ['flowchart TD', ...drawnArrows(arrows).map(([from, to]) => `  ${from} --> ${to}`)]
  return `\`\`\`mermaid\n${lines.join('\n')}\n\`\`\``
}

/** The page with a new picture. */
export function withPictures(page, checkout) {
  const [before, rest] = page.split(begin)
  const after = rest?.split(end)[1]
  if (after === undefined)
    throw new Error(`docs/architecture.md lacks the markers of its diagrams; add ${begin} and ${end}`)
  return `${before}${begin}\n\n${mermaidOf(arrowsOf(checkout))}\n\n${end}${after}`
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const checkout = join(import.meta.dirname, '../..')
  const page = join(checkout, 'docs/architecture.md')
  writeFileSync(page, withPictures(readFileSync(page, 'utf8'), checkout))
  process.stdout.write('docs/architecture.md: its picture is renewed\n')
}
