// A plugin for typedoc: a machine's page shows its diagram, states and events instead of its inferred type.
import { readFileSync } from 'node:fs'
import { Comment, IntrinsicType, ReflectionKind } from 'typedoc'
import { allStates, allTransitions, chartOf } from '../dist/src/diagram/chart.js'
import { diagramName } from '../dist/src/diagram/draw.js'
import { machines } from '../dist/src/diagram/machines.js'
import { fullDiagramFileOf } from '../dist/src/diagram/full/full-diagrams.js'
import { escapeMarkup } from '../dist/src/base/text/escape-markup.js'
import { legibleWidth } from '../dist/src/site/inline-diagram.js'
import { runnables } from '../dist/src/site/run/runnables.js'

/** The site's root, from the page of a variable or a function. */
const site = '../..'
/** Positions among the type arguments of xstate's StateMachine. */
const typeArguments = { context: 0, events: 1, input: 9 }
const maxTypeLength = 600

export function load(application) {
  // The high priority puts this before typedoc resolves the links in comments.
  application.converter.on('resolveBegin', describeMachines, 1000)
}

function describeMachines(context) {
  for (const registered of machines.filter(({ layer }) => layer === 'spec')) {
    const module = context.project.getChildByName([`zoospec/${registered.file.replace(/\.ts$/, '')}`])
    for (const declaration of module.getChildrenByKind(ReflectionKind.Variable | ReflectionKind.Function)) {
      // Some machines are returned by a function.
      const shown = declaration.signatures?.[0] ?? declaration
      if (shown.type?.name !== 'StateMachine') continue
      const chart = chartOf(registered.machine)
      shown.comment ??= new Comment(Comment.cloneDisplayParts(module.comment.summary))
      const sections = [
        diagram(registered),
        statesTable(chart),
        eventsTable(chart, readEvents(context, declaration)),
      ]
      shown.comment.summary.push({ kind: 'text', text: `\n\n${sections.join('\n\n')}` })
      shortenType(shown)
    }
    for (const variable of module.getChildrenByKind(ReflectionKind.Variable)) hideLongType(variable)
  }
}

/** Keeps the type arguments that callers need, if the spec names them. */
function shortenType(shown) {
  const kept = shown.type.typeArguments.map((type, at) =>
    Object.values(typeArguments).includes(at) && type.type === 'reference' && type.package !== 'xstate'
      ? type
      : undefined,
  )
  shown.type.typeArguments = kept
    .filter((type, at) => type !== undefined || at === 0 || kept[at - 1] !== undefined)
    .map((type) => type ?? new IntrinsicType('…'))
  delete shown.defaultValue
}

/** A machine's parts, such as its setup, have inferred types of several screens too. */
function hideLongType(variable) {
  if (String(variable.type).length <= maxTypeLength) return
  variable.project.removeTypeReflections(variable.type)
  variable.type = new IntrinsicType('object')
}

/** The fields and the comment of each event, by its name. Only the compiler knows them. */
function readEvents(context, declaration) {
  const checker = context.programs[0].getTypeChecker()
  const declared = checker.getTypeOfSymbol(context.getSymbolFromReflection(declaration))
  const machine = declared.getCallSignatures()[0]?.getReturnType() ?? declared
  const members = (type) => (type.isUnion() ? type.types : [type])
  const events = new Map()
  for (const event of members(checker.getTypeArguments(machine)[typeArguments.events])) {
    const tag = event.getProperty('type')
    const fields = event.getProperties().flatMap(({ name }) => (name === 'type' ? [] : name))
    for (const { value } of members(checker.getTypeOfSymbol(tag)))
      events.set(value, {
        fields: [...(events.get(value)?.fields ?? []), ...fields],
        meaning: commentBefore(tag.declarations[0].parent),
      })
  }
  return events
}

/** TypeScript attaches no comment to a member of a union. */
function commentBefore(node) {
  const before = node.getSourceFile().text.slice(0, node.getStart())
  const [, comment = ''] = /\/\*\*((?:(?!\*\/)[^])*)\*\/[\s|(]*$/.exec(before) ?? []
  return comment.replaceAll(/\s*\n\s*\*?\s*/g, ' ').trim()
}

function diagram(registered) {
  const { id } = registered.machine
  const file = fullDiagramFileOf(id) ?? `${diagramName(registered)}.svg`
  const address = `${site}/docs/diagrams/${file}`
  const fullDiagram = file.replaceAll(/^poster-|\.svg$/g, '')
  const run = runnables.has(fullDiagram)
    ? `[Run this diagram](${site}/run.html#poster=${fullDiagram})\n\n`
    : ''
  const width = legibleWidth(readFileSync(new URL(`../docs/diagrams/${file}`, import.meta.url), 'utf8'))
  const image = `<img src="${address}" alt="The states and transitions of ${id}" style="min-width: ${width}px">`
  return `## Diagram\n\n${run}<div class="machine"><a href="${address}">${image}</a></div>`
}

function statesTable({ root }) {
  const states = allStates(root)
  const rows = states.slice(1).map(({ path, kind, description = '' }) => {
    const notes = [
      ...(states.some(({ initial }) => initial === path) ? ['initial'] : []),
      ...(kind === 'final' || kind === 'parallel' ? [kind] : []),
    ]
    return [codeList([path]) + notes.map((note) => ` (${note})`).join(''), escapeMarkup(description)]
  })
  return `## States\n\n${rows.length === 0 ? 'All state is in the context.' : table(['state', 'meaning'], rows)}`
}

function eventsTable(chart, events) {
  const transitions = allTransitions(chart)
  const rows = [...events].map(([name, { fields, meaning }]) => {
    const own = transitions.filter(({ event }) => event === name)
    const rules = unique(own.flatMap((each) => each.rules))
    return [codeList([name]), codeList(fields), meaning, rules.map(String).sort().join(', ')]
  })
  return `## Events\n\n${table(['event', 'fields', 'meaning', 'rules'], rows)}`
}

/** A Markdown table, without its empty columns. */
function table(head, rows) {
  const isUsed = (_, column) => rows.some((row) => row[column] !== '')
  return [head, head.map(() => '---'), ...rows]
    .map((row) => row.filter(isUsed).map((cell) => cell.replaceAll('|', '\\|')))
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n')
}

const unique = (list) => [...new Set(list)]
const codeList = (names) =>
  unique(names)
    .map((name) => `\`${name}\``)
    .join(', ')
