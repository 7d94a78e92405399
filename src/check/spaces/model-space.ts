/** Adapts a `Model` over ordinary objects to the checker's `Space` of integer rows, by interning each top-level field of a state. */
import { canonical, kindOf, type Fields, isFields } from '../values/canonical.js'
import { Interner, KindNumbers } from '../values/interner.js'
import type { CoverageSummary } from '../coverage/coverage.js'
import type { Model } from '../model/model.js'
import { type AnyModel, type Components, type SuccessorCallback, type Space } from '../model/space.js'
import { PlainSpace } from './plain-space.js'

/** How states are split into slots. `{ a, b }` becomes the row `[id of a, id of b, id of any other fields]`. */
interface Layout {
  readonly slots: number
  split(state: unknown): readonly unknown[]
  join(parts: readonly unknown[]): unknown
}

export function modelSpace<State, Action>(model: Model<State, Action>): Space {
  return new ModelSpace(model)
}

class ModelSpace extends PlainSpace {
  readonly plain: AnyModel
  readonly components: readonly Components[]
  readonly reductions: readonly string[]
  private readonly kindNumbers = new KindNumbers()
  readonly kinds = this.kindNumbers.names
  private readonly parts: readonly Interner<unknown>[]
  private readonly layout: Layout
  private readonly actions = new Interner<unknown>()
  private beforeParts: readonly unknown[] = []
  /** The successor that is being emitted, and its action. The callback reads them through `broken` and `code`. */
  private after: unknown
  private step: unknown

  constructor(model: AnyModel) {
    const layout = layoutOf(model.initial())
    super(layout.slots)
    this.plain = model
    this.reductions = model.unreduced === undefined ? [] : ['symmetry']
    this.layout = layout
    this.parts = Array.from({ length: layout.slots }, () => new Interner<unknown>())
    this.components = this.parts
  }

  initial(emit: SuccessorCallback): void {
    this.beforeParts = []
    for (const state of this.plain.initial()) {
      this.fill(this.current, state)
      this.settle()
      this.after = state
      emit()
    }
  }

  override load(rows: Int32Array, offset: number): void {
    super.load(rows, offset)
    this.before = this.decode(this.current)
    this.beforeParts = this.layout.split(this.before)
  }

  expand(emit: SuccessorCallback): void {
    const { plain } = this
    for (const action of plain.actions(this.before)) {
      this.step = action
      this.after = plain.next(this.before, action)
      this.fault = plain.goal?.isFault(action, this.before) ?? false
      this.kind = this.kindNumbers.of(kindOf(action, 'step'))
      this.encodeSuccessor()
      emit()
      this.next.set(this.current)
    }
  }

  broken(): boolean {
    return this.plain.invariants.some((invariant) => invariant.broken(this.after) !== null)
  }

  code(): number {
    return this.actions.intern(this.step)
  }

  action(code: number): unknown {
    return this.actions.value(code)
  }

  coverage(): CoverageSummary {
    return this.plain.coverage?.covered() ?? { transitions: [] }
  }

  decode(row: Int32Array): unknown {
    return this.layout.join(
      Array.from(row.subarray(0, this.slots), (id, slot) => this.parts[slot]!.value(id)),
    )
  }

  private fill(row: Int32Array, state: unknown): void {
    this.layout.split(state).forEach((part, slot) => (row[slot] = this.parts[slot]!.intern(part)))
  }

  /** Encodes the successor into `next`. A field that is the same object as before keeps its id. */
  private encodeSuccessor(): void {
    this.low = this.currentLow
    this.high = this.currentHigh
    const parts = this.layout.split(this.after)
    for (let slot = 0; slot < this.slots; slot++) {
      if (parts[slot] === this.beforeParts[slot]) continue
      const id = this.parts[slot]!.intern(parts[slot])
      if (id === this.next[slot]) continue
      // XOR the old value's hash out of the fingerprint (`low`, `high`), and the new one in.
      this.toggle(slot, this.next[slot]!)
      this.toggle(slot, id)
      this.next[slot] = id
    }
  }
}

function layoutOf(states: readonly unknown[]): Layout {
  if (!states.every(isFields)) return { slots: 1, split: (state) => [state], join: ([whole]) => whole }
  const names = [...new Set(states.flatMap((state) => Object.keys(state)))].sort()
  const known = new Set(names)
  return {
    slots: names.length + 1,
    split: (state) => splitFields(state, names, known),
    join: (parts) => joinFields(parts, names),
  }
}

/** The values of the named fields, followed by one object with the fields that no initial state has. */
function splitFields(state: unknown, names: readonly string[], known: ReadonlySet<string>): unknown[] {
  if (!isFields(state)) throw new TypeError(`a state is ${canonical(state)}; the initial ones are objects`)
  const parts: unknown[] = names.map((name) => (state[name] === undefined ? absent : state[name]))
  const others = Object.keys(state).filter((name) => !known.has(name))
  parts.push(others.length === 0 ? none : Object.fromEntries(others.map((name) => [name, state[name]])))
  return parts
}

function joinFields(parts: readonly unknown[], names: readonly string[]): Fields {
  const state: Record<string, unknown> = {}
  names.forEach((name, slot) => {
    if (!isAbsent(parts[slot])) state[name] = parts[slot]
  })
  return Object.assign(state, parts[names.length])
}

const none: Fields = {}
/** The value of a missing field. */
const absent = { ' absent': true }

function isAbsent(part: unknown): boolean {
  return isFields(part) && part[' absent'] === true
}
