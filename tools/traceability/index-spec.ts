/** Builds the spec's index: the pages, the machines' transitions, and the places of each rule. */
import { transitionsOf } from '../../src/check/coverage/transitions-of.js'
import { machines } from '../../src/diagram/machines.js'
import { readSpecPage, type TableRow } from '../../src/base/rules/spec-page.js'
import { subsystemOf } from '../../src/diagram/machines.js'
import type {
  IndexedMessage,
  IndexedRule,
  IndexedTransition,
  SpecIndex,
} from '../../src/base/rules/spec-index.js'
import type { SourceFile } from './find-places.js'
import { type MissingFormReason, inPageOrder, type Traceability } from './rule-forms.js'

/** Known deviations of a server: lines `RULE: deviation` or `RULE in "case" as "code": deviation` in a file of waivers. */
const waivers = /^docs\/waivers\/(.*?)(-timing)?\.txt$/

export function indexSpec(
  files: readonly SourceFile[],
  { rules }: Traceability,
  reasons: readonly MissingFormReason[],
): SpecIndex {
  const pages = files
    .filter(({ path }) => /^spec\/.*README\.md$/.test(path))
    // The page of variants has no rules, and its tables describe the checker.
    .filter(({ path }) => path !== 'spec/variants/README.md')
    .toSorted(inPageOrder)
    .map(({ path, text }) => ({ path, ...readSpecPage(text) }))
  const texts = new Map(
    pages.flatMap(({ path, rules: own }) => own.map((rule) => [rule.id, { path, ...rule }])),
  )
  const transitions = transitionsByRule()
  // One deviation may fail several cases.
  const otherwise = [...new Map(files.flatMap(waived).map((each) => [JSON.stringify(each), each])).values()]
  return {
    format: 'zoospec-spec/1',
    messages: files.filter(({ path }) => path === 'docs/data/log-messages.md').flatMap(parseMessages),
    rules: rules.map(({ id, places, clauses, notes, deviations }): IndexedRule => {
      const { path, line, heading, text } = texts.get(id)!
      return {
        id,
        subsystem: subsystemOf(path),
        heading,
        place: { path, line },
        text,
        clauses,
        notes,
        deviations,
        transitions: transitions.get(id) ?? [],
        places,
        without: reasons
          .filter(({ rule }) => rule === id)
          .map(({ form, because }) => ({ kind: form, because })),
        otherwise: otherwise.filter(({ rule }) => rule === id).map(({ server, does }) => ({ server, does })),
      }
    }),
    rows: [...pages, ...guideTables(files)].flatMap(({ path, rows }) =>
      rows.map(({ line, heading, cells }) => ({ place: { path, line }, heading, cells })),
    ),
  }
}

/** The glossary, the known bugs, whose names have the numbers of their reports, and the faults that were reported to Apache. */
function guideTables(files: readonly SourceFile[]): readonly { path: string; rows: readonly TableRow[] }[] {
  return files
    .filter(({ path }) =>
      ['docs/concepts.md', 'docs/known-bugs.md', 'docs/client-libraries.md'].includes(path),
    )
    .map(({ path, text }) => ({
      path,
      rows: readSpecPage(text).rows.filter(
        ({ cells }) => 'term' in cells || 'variant' in cells || /ZOOKEEPER-\d/.test(cells['issue'] ?? ''),
      ),
    }))
}

function parseMessages({ path, text }: SourceFile): readonly IndexedMessage[] {
  return [...text.matchAll(/^### (.*)([^]*?)(?=^#|(?![^]))/gm)].map(({ 1: heading, 2: body, index }) => ({
    place: { path, line: text.slice(0, index).split('\n').length },
    heading: heading!,
    text: body!.trim(),
  }))
}

function transitionsByRule(): ReadonlyMap<string, readonly IndexedTransition[]> {
  const found = new Map<string, IndexedTransition[]>()
  for (const { layer, machine } of machines) {
    if (layer !== 'spec') continue
    for (const { definition, source, event, turn, guard, actions, rules } of transitionsOf(machine)) {
      const target = (definition.target ?? []).map(({ path }) => path.join('.')).join(', ')
      const named = guard === undefined ? {} : { guard }
      const transition = { machine: machine.id, source, event, turn, ...named, actions, target }
      for (const rule of rules) found.set(rule, [...(found.get(rule) ?? []), transition])
    }
  }
  return found
}

function waived({ path, text }: SourceFile) {
  const [, server] = waivers.exec(path) ?? []
  if (server === undefined) return []
  const lines = [...text.matchAll(/^([A-Z]+-\d+)(?: in \w+)?(?:(?: in| as)? ".+?")?: (.*)$/gm)]
  return lines.map(([, rule, does = '']) => ({
    rule,
    server: server.replace(/^apache-/, 'Apache ').replaceAll('-', ', '),
    does,
  }))
}
