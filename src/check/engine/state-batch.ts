/**
 * Serializes the model checker's states for another thread or a file. A state is a row of slots. Each slot holds the id of an
 * interned component, such as one server's state or a channel. Ids differ between threads. So the sender numbers the components
 * anew for each reader, and sends each one's text only once.
 *
 * So an "id" is local to a thread, and a "number" belongs to one pair of sender and reader. `Components` is the interning
 * table of one kind of component: `text(id)` serializes, and `read(text)` interns. `space.components` has the table of each
 * slot, and slots of the same kind share one.
 */
import type { Components, Space } from '../model/space.js'
import { Column } from '../values/int-tables.js'

/** Rows in a form that any thread reads. */
export interface StateBatch {
  /** For each kind of component, texts that the reader doesn't have yet, in the order of their numbers. */
  readonly texts: readonly (readonly string[])[]
  /** Rows of numbers that refer to the texts sent so far. */
  readonly rows: Int32Array
}

/** Packs rows for one reader. */
export class BatchPacker {
  private readonly sent: ValuesByKind<SentComponents>

  constructor(space: Space) {
    this.sent = byKind(space, (components) => ({ components, numbers: new Column(), count: 0, texts: [] }))
  }

  /** Packs rows that lie end to end in one array. The packer remembers what it has sent, so no batch may be skipped. */
  pack(rows: Int32Array): StateBatch {
    const { kinds, slots } = this.sent
    const packed = new Int32Array(rows.length)
    for (let at = 0; at < rows.length; at++) packed[at] = assignNumber(slots[at % slots.length]!, rows[at]!)
    return { texts: kinds.map(({ texts }) => texts.splice(0)), rows: packed }
  }
}

/**
 * The components of one kind that a reader was sent. `numbers` maps local ids to the reader's numbers; `texts` go into the next
 * batch.
 */
interface SentComponents {
  readonly components: Components
  readonly numbers: Column
  count: number
  readonly texts: string[]
}

/**
 * The reader's number for an id. `numbers.get` returns -1 for an id that was never sent. Such an id gets the next number,
 * and its text is queued for the batch.
 */
function assignNumber(sent: SentComponents, id: number): number {
  const known = sent.numbers.get(id)
  if (known !== -1) return known
  sent.texts.push(sent.components.text(id))
  sent.numbers.set(id, sent.count)
  return sent.count++
}

/** Reads the batches of one sender, in the order in which they were packed. */
export class BatchUnpacker {
  private readonly received: ValuesByKind<{ readonly components: Components; readonly ids: number[] }>

  constructor(space: Space) {
    this.received = byKind(space, (components) => ({ components, ids: [] }))
  }

  unpack({ texts, rows }: StateBatch): Int32Array {
    const { kinds, slots } = this.received
    for (const [kind, { components, ids }] of kinds.entries())
      for (const text of texts[kind] ?? []) ids.push(components.read(text))
    return rows.map((number, at) => slots[at % slots.length]!.ids[number]!)
  }
}

/** A value for each kind of component, and the same values by slot. */
type ValuesByKind<Value> = Readonly<Record<'kinds' | 'slots', readonly Value[]>>

function byKind<Value>({ components }: Space, make: (components: Components) => Value): ValuesByKind<Value> {
  const made = new Map([...new Set(components)].map((kind) => [kind, make(kind)]))
  return { kinds: [...made.values()], slots: components.flatMap((kind) => made.get(kind) ?? []) }
}
