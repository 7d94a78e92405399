/** Draws both versions of each changed machine in one diagram, as SVG and as Mermaid. */
import { allStates, type Chart, type ChartState, type ChartTransition } from '../../diagram/chart.js'
import { mermaidOf } from '../../diagram/mermaid.js'
import { picturesOf } from '../../diagram/pictures.js'
import { svgOf } from '../../diagram/svg.js'
import type { NamedFile } from '../files/named-file.js'
import { type ReplacedFunction, isCallOf, namesOf } from './compare-functions.js'
import { linesOf } from './function-source.js'
import type { MachineDiff, StateDiff } from './compare-machines.js'

export async function diffFiles(machines: readonly MachineDiff[]): Promise<NamedFile[]> {
  const files: NamedFile[] = []
  for (const machine of machines.filter(({ kind }) => kind !== 'same')) {
    const chart = mergedChart(machine)
    for (const { part, drawing } of await picturesOf(chart)) {
      const name = `diff-${machine.id}${part === '' ? '' : `.${part}`}.svg`
      files.push({ name, text: svgOf(drawing, `what differs in ${machine.id}`, signs) })
    }
    files.push({
      name: `diff-${machine.id}.md`,
      text: `# What differs in ${machine.id}\n\n+ is new, − is gone, ~ has another function behind a name.\n\n\`\`\`mermaid\n${mermaidOf(chart)}${classes(chart)}\`\`\`\n${machine.functions.map(functionText).join('')}`,
    })
  }
  return files
}

/** A function of both versions, where the diagram names it, for a page that shows `diff` blocks in colours. */
function functionText({ kind, name, before, after, uses }: ReplacedFunction): string {
  const used = uses.map(({ at, rules }) => `- ${at}${rules.map((rule) => ` ${rule}`).join('')}\n`).join('')
  const marked = (sign: string, text: string | null) =>
    text === null
      ? ''
      : linesOf(text)
          .map((line) => `${sign} ${line}\n`)
          .join('')
  return `\n## ${kind} \`${name}\`\n\n${used}\n\`\`\`diff\n${marked('-', before)}${marked('+', after)}\`\`\`\n`
}

/** Mermaid's colours for states; its transitions have none, and keep their signs. */
function classes(chart: Chart): string {
  const only = (sign: string) =>
    allStates(chart.root)
      .filter(({ name }) => name.startsWith(sign))
      .map(({ path }) => `s_${path.replace(/[^A-Za-z0-9]/g, '_')}`)
  const [added, removed] = [only(signs.added), only(signs.removed)]
  const lines = [
    ...(added.length > 0
      ? ['classDef added stroke:#1a7f37,color:#1a7f37', `class ${added.join(',')} added`]
      : []),
    ...(removed.length > 0
      ? [
          'classDef removed stroke:#b3261e,color:#b3261e,stroke-dasharray:5 4',
          `class ${removed.join(',')} removed`,
        ]
      : []),
  ]
  return lines.map((line) => `  ${line}\n`).join('')
}

// Merges two versions of a machine into one chart. A sign before a name marks parts of one version; a changed transition
// appears twice.

/** The signs: removed, added, changed function. */
const signs = { removed: '− ', added: '+ ', changed: '~ ' } as const

export function mergedChart(diff: MachineDiff): Chart {
  const replaced = diff.functions.map(({ name }) => name)
  const byPath = new Map(diff.states.map((state) => [state.path, state]))
  const root = byPath.get('')
  if (root === undefined) throw new Error(`machine ${diff.id} has no states to draw`)
  return { id: diff.id, root: mergedState(root, byPath, replaced) }
}

function mergedState(
  diff: StateDiff,
  byPath: ReadonlyMap<string, StateDiff>,
  replaced: readonly string[],
): ChartState {
  const { path, before, after, kind, transitions } = diff
  const state = after ?? before
  if (state === undefined) throw new Error(`state ${path} is in neither version`)
  const inner = [...byPath.values()].filter((other) => other.path !== '' && parentOf(other.path) === path)
  const isOpen = inner.length > 0 && (state.kind === 'atomic' || state.kind === 'final')
  const drawn = transitions.flatMap((each): ChartTransition[] => {
    if (each.kind === 'changed') return [signed('removed', each.before), signed('added', each.after)]
    if (each.kind !== 'same') return [signed(each.kind, each.transition)]
    const { transition } = each
    const isReplaced = namesOf(transition).some((named) => replaced.some((name) => isCallOf(named, name)))
    return [isReplaced ? signed('changed', transition) : transition]
  })
  return {
    path,
    name: path === '' || kind === 'same' || kind === 'changed' ? state.name : signs[kind] + state.name,
    kind: isOpen ? 'compound' : state.kind,
    initial: state.initial,
    entry: both(before?.entry, after?.entry),
    exit: both(before?.exit, after?.exit),
    rules: both(before?.rules, after?.rules),
    transitions: drawn,
    states: inner.map((each) => mergedState(each, byPath, replaced)),
  }
}

function signed(kind: keyof typeof signs, transition: ChartTransition): ChartTransition {
  return { ...transition, event: signs[kind] + transition.event }
}

/** The names of both versions, with signs. The names of a state in one version only have none. */
function both(
  before: readonly string[] | undefined,
  after: readonly string[] | undefined,
): readonly string[] {
  if (before === undefined || after === undefined) return after ?? before ?? []
  return [
    ...after.map((name) => (before.includes(name) ? name : signs.added + name)),
    ...before.filter((name) => !after.includes(name)).map((name) => signs.removed + name),
  ]
}

function parentOf(path: string): string {
  const at = path.lastIndexOf('.')
  return at === -1 ? '' : path.slice(0, at)
}
