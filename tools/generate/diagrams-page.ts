/** Renews the pictures of `docs/diagrams.md`, which stand between `<!-- drawings: NAME -->` and `<!-- /drawings -->`. */
import { machines, type RegisteredMachine } from '../../src/diagram/machines.js'
import {
  drawingsOf,
  fold,
  foldFullDiagram,
  mainSubsystems,
  fullDiagramsOf,
  titleOf,
  withOverviews,
} from '../../src/site/drawn-machines.js'
import { sitePages } from '../../src/site/site-pages.js'

/** The names in `docs/diagrams`, and their content. */
interface Drawings {
  readonly names: readonly string[]
  read(name: string): string
}

const block = /(<!-- drawings: (\w+) -->)[^]*?(<!-- \/drawings -->)/g

/** The spec's machine for each machine of the implementation that has another id. */
const mirrored: Readonly<Record<string, string>> = {
  learner: 'follower',
  learnerHandler: 'learner-handler',
  sessionLife: 'session',
  watch: 'watches',
  credentials: 'identities',
  member: 'server',
  clientConnection: 'client',
}

/** A block's name is a subsystem, `composition` for the whole server, or `others` for all but the five subsystems. */
export function diagramsPage(page: string, drawings: Drawings): string {
  const others = [...new Set(machines.map(({ subsystem }) => subsystem))].filter(
    (each) => !mainSubsystems.includes(each),
  )
  const above = mainSubsystems.flatMap((name) => fullDiagramsOf(name, drawings.names))
  const remaining = { ...drawings, names: drawings.names.filter((name) => !above.includes(name)) }
  const paragraphsOf = (name: string): readonly string[] => {
    if (name === 'composition') return fullDiagramParagraphs(['poster-composition.svg'], drawings)
    if (name !== 'others') return subsystemParagraphs(name, drawings)
    return others.flatMap((each) => [
      `### ${each}`,
      ...rulesLink(each),
      ...subsystemParagraphs(each, remaining),
    ])
  }
  return page.replaceAll(block, (_, start: string, name: string, end: string) =>
    [start, ...paragraphsOf(name), end].join('\n\n'),
  )
}

/** Shows the first picture, which is the overview if there is one, and folds the others. */
const fullDiagramParagraphs = (
  fullDiagrams: readonly string[],
  { names, read }: Drawings,
): readonly string[] =>
  withOverviews(fullDiagrams, names).map((name, at) => {
    const title = titleOf(read(name))
    const picture = `![${title}](diagrams/${name})`
    return at === 0 ? picture : foldFullDiagram(title, picture)
  })

const rulesLink = (subsystem: string): readonly string[] =>
  sitePages.filter((page) => page.subsystem === subsystem).map(({ source }) => `[Rules](../${source})`)

function subsystemParagraphs(subsystem: string, drawings: Drawings): readonly string[] {
  const own = machines.filter((each) => each.subsystem === subsystem)
  const specOf = ({ machine: { id } }: RegisteredMachine) =>
    own.find(({ layer, machine }) => layer === 'spec' && machine.id === (mirrored[id] ?? id))
  const groups = own
    .filter((each) => each.layer === 'spec' || specOf(each) === undefined)
    .map((first) => [first, ...own.filter((each) => each.layer === 'src' && specOf(each) === first)])
  const fullDiagrams = fullDiagramParagraphs(fullDiagramsOf(subsystem, drawings.names), drawings)
  return [
    ...fullDiagrams,
    ...groups.map((group, at) => foldedMachines(group, drawings, fullDiagrams.length === 0 && at === 0)),
  ]
}

const layerNames = { spec: 'spec', src: 'implementation' } as const

/** A machine of the spec and its implementation share a paragraph, so they stand side by side where both fit. */
function foldedMachines(group: readonly RegisteredMachine[], { names }: Drawings, isOpen: boolean): string {
  const pictures = group.map((each) =>
    drawingsOf(each, names).map(
      (name) => `![${layerNames[each.layer]}: ${name.replace(/^\w+-|\.svg$/g, '')}](diagrams/${name})`,
    ),
  )
  const [{ layer, machine }] = group as [RegisteredMachine]
  const summary = `<b>${machine.id}</b>${layer === 'src' ? ' (implementation)' : ''}`
  const parts = pictures.flatMap((each) => each.slice(1))
  const wholes = pictures.map(([whole]) => whole)
  return fold(`All transitions: ${summary}`, [...wholes, '', ...parts].join('\n').trim(), isOpen)
}
