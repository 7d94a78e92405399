/** Draws both versions of each changed machine in one diagram, as SVG and as Mermaid. */
import { allStates, type Chart, type ChartState, type ChartTransition } from '../../diagram/chart.js'
import { mermaidOf } from '../../diagram/mermaid.js'
import { picturesOf } from '../../diagram/pictures.js'
import { escapeMarkup } from '../../base/text/escape-markup.js'
import { svgOf } from '../../diagram/svg.js'
import { textWidth } from '../../diagram/text-width.js'
import { isWithin } from '../../diagram/view.js'
import type { NamedFile } from '../files/named-file.js'
import { callsReplaced, changedStates, markTransitions } from './changed-parts.js'
import { type ReplacedFunction, namesOf } from './compare-functions.js'
import { linesOf } from './function-source.js'
import type { MachineDiff, StateDiff } from './compare-machines.js'

export interface DiffFile extends NamedFile {
  /** Set for a placeholder: a part of the diagram has no change, and its file only names the pictures that have one. */
  readonly isUnchanged?: true
}

export async function diffFiles(machines: readonly MachineDiff[]): Promise<DiffFile[]> {
  const files: DiffFile[] = []
  for (const machine of machines.filter(({ kind }) => kind !== 'same')) {
    const chart = mergedChart(machine)
    const pictures = await picturesOf(chart)
    const changed = partsWithChange(
      machine,
      pictures.map(({ part }) => part),
    )
    const nameOf = (part: string) => `diff-${machine.id}${part === '' ? '' : `.${part}`}.svg`
    const note = noteSvg(`Nothing differs in this part. See ${changed.map(nameOf).join(', ')}.`)
    for (const { part, drawing } of pictures)
      files.push(
        changed.includes(part)
          ? { name: nameOf(part), text: svgOf(drawing, `what differs in ${machine.id}`, signs) }
          : { name: nameOf(part), text: note, isUnchanged: true },
      )
    files.push({
      name: `diff-${machine.id}.md`,
      text: `# What differs in ${machine.id}\n\n+ is new, − is gone, ~ has another function behind a name.\n\n\`\`\`mermaid\n${mermaidOf(chart)}${classes(chart)}\`\`\`\n${machine.functions.map(functionText).join('')}`,
    })
  }
  return files
}

/**
 * A large machine is drawn in `parts`: state paths, outermost ('') first. Returns those that show a change, or else the
 * outermost.
 */
function partsWithChange(machine: MachineDiff, parts: readonly string[]): readonly string[] {
  const paths = [
    ...changedStates(machine).keys(),
    ...markTransitions(machine).flatMap(({ kind, transition }) => (kind === 'same' ? [] : transition.source)),
  ]
  // A state is drawn in the innermost part around it, and in its own picture if it has one.
  const showing = paths.flatMap((path) => [
    path,
    parts.findLast((part) => part !== path && isWithin(path, part)),
  ])
  const changed = parts.filter((part) => showing.includes(part))
  return changed.length === 0 ? [''] : changed
}

const noteSvg = (text: string): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="${Math.ceil(textWidth({ text, style: 'title' })) + 24}" height="36" style="background:#fff">` +
  `<text x="12" y="23" font-family="sans-serif" font-size="14">${escapeMarkup(text)}</text></svg>\n`

/** A Markdown section for a replaced guard or action: where it is used, and both versions as a `diff` block. */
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
  const byPath = new Map(diff.states.map((state) => [state.path, state]))
  const root = byPath.get('')
  if (root === undefined) throw new Error(`machine ${diff.id} has no states to draw`)
  return { id: diff.id, root: mergedState(root, byPath, diff) }
}

function mergedState(
  diff: StateDiff,
  byPath: ReadonlyMap<string, StateDiff>,
  machine: MachineDiff,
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
    return [callsReplaced(machine, namesOf(transition)) ? signed('changed', transition) : transition]
  })
  const signedCall = (name: string) => (callsReplaced(machine, [name]) ? signs.changed + name : name)
  return {
    path,
    name: path === '' || kind === 'same' || kind === 'changed' ? state.name : signs[kind] + state.name,
    kind: isOpen ? 'compound' : state.kind,
    initial: state.initial,
    entry: both(before?.entry, after?.entry).map(signedCall),
    exit: both(before?.exit, after?.exit).map(signedCall),
    rules: both(before?.rules, after?.rules),
    transitions: drawn,
    states: inner.map((each) => mergedState(each, byPath, machine)),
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
