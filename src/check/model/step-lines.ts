/** Formats the state changes and messages of a counterexample's step as lines, for scenario files, the terminal and replay. */
import { formatChange } from '../../base/text/changed-part.js'
import type { PathStep } from './counterexample.js'
import type { ToldMessage } from './model.js'
import type { ShownChange } from './shown.js'

interface ChangedPart {
  readonly what: string
  readonly changes: readonly ShownChange[]
}

/** What was sent to one process, or lost on its way there, in order. */
interface MessageGroup {
  readonly what: string
  readonly texts: readonly string[]
}

/** Groups changes by part, such as `server 1`. */
export function byPart(changes: readonly ShownChange[]): readonly ChangedPart[] {
  return grouped(changes, ({ what }) => what).map(([what, each]) => ({ what, changes: each }))
}

/** The messages that a step sends or loses, by sender and receiver. */
export function sentBy(
  messages: readonly ToldMessage[],
  processes: readonly string[],
): readonly MessageGroup[] {
  const sent = messages.filter(({ as }) => as === 'sent' || as === 'lost')
  const wayOf = ({ from, to }: ToldMessage) => `${processes[from]} to ${processes[to]}`
  return grouped(sent, wayOf).map(([what, each]) => ({
    what,
    texts: each.map(({ text, as }) => (as === 'lost' ? `${text} is lost` : text)),
  }))
}

/** `server 1: log nothing -> 0x100000001=1`, and `server 1 to server 2: UPTODATE`. */
export function stepLines(
  { changes, messages }: Pick<PathStep, 'changes' | 'messages'>,
  processes: readonly string[],
): readonly string[] {
  return [
    ...byPart(changes).map((part) => `${part.what}: ${part.changes.map(formatField).join('; ')}`),
    ...sentBy(messages, processes).map(({ what, texts }) => `${what}: ${texts.join(', ')}`),
  ].map(oneLine)
}

const formatField = (change: ShownChange): string =>
  `${change.field === undefined ? '' : `${change.field} `}${formatChange(change)}`

/** Collapses white space, because line breaks are syntax in scenario files. */
export function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ').trim()
}

function grouped<Item>(items: readonly Item[], keyOf: (item: Item) => string): [string, Item[]][] {
  const groups = new Map<string, Item[]>()
  for (const item of items) {
    const group = groups.get(keyOf(item))
    if (group === undefined) groups.set(keyOf(item), [item])
    else group.push(item)
  }
  return [...groups]
}
