/**
 * A path as a sequence: the processes of each step, and for each message the steps at which it is sent and received or lost.
 * The text, Mermaid and SVG diagrams are drawn from it.
 */

import type { ValueChange } from '../../base/text/changed-part.js'

export interface Sequence {
  readonly lifelines: readonly string[]
  readonly steps: readonly SequenceStep[]
  readonly messages: readonly SequenceMessage[]
  /** The violation at its end; null if it only shows a path. */
  readonly violation: DrawnViolation | null
}

/** The drawn part of a path. */
interface DrawnPath {
  readonly processes: readonly string[]
  readonly steps: readonly DrawnStep[]
  readonly violation: DrawnViolation | null
  /** The first steps, which are drawn as one. */
  readonly opening?: DrawnOpening
  /** The first step of an endless loop. */
  readonly loop?: number
}

interface DrawnOpening {
  /** Their number. */
  readonly steps: number
  readonly text: string
  readonly changes: readonly DrawnChange[]
}

/** A changed value, with its process and name if it has them. */
export interface DrawnChange extends ValueChange {
  readonly what: string
  readonly field?: string
}

interface DrawnStep {
  readonly text: string
  readonly rules: readonly string[]
  readonly process?: number
  readonly messages: readonly DrawnMessage[]
  readonly changes: readonly DrawnChange[]
}

/** A message at a step. `ended` marks the end of a connection, which nobody sent. */
interface DrawnMessage {
  readonly from: number
  readonly to: number
  readonly text: string
  readonly as: 'taken' | 'sent' | 'lost' | 'ended'
}

interface DrawnViolation {
  readonly rule: string
  readonly name: string
  readonly found: string
}

export interface SequenceStep {
  /** Its row, from 1. */
  readonly number: number
  /** The number of the step in its path, or the numbers of steps that are drawn as one: `1-14`. `↻31` is part of an endless loop. */
  readonly label: string
  readonly text: string
  readonly rules: readonly string[]
  readonly changes: DrawnStep['changes']
  /** The lifelines of the step; empty if it concerns none or all. */
  readonly at: readonly number[]
  /** Steps with `crashes`, `starts` or `restarts` in their text are drawn as one of these. */
  readonly kind: 'step' | 'crash' | 'restart'
}

export interface SequenceMessage {
  readonly from: number
  readonly to: number
  readonly text: string
  /** The row of the sending step; 0 if the message was on its way at the start. */
  readonly sent: number
  /** The row at which it arrives or is lost; undefined if it is on its way at the end. */
  readonly ends: number | undefined
  readonly lost: boolean
}

/** Pairs each message's arrival with its sending: the oldest match, because channels are FIFO. */
export function sequenceOf(path: DrawnPath): Sequence {
  const { processes, violation } = path
  const messages: { -readonly [Key in keyof SequenceMessage]: SequenceMessage[Key] }[] = []
  path.steps.forEach((step, at) => {
    const number = at + 1
    // A step receives messages of earlier steps, so arrivals come first.
    for (const { from, to, text, as } of step.messages) {
      if (as === 'sent' || as === 'ended') continue
      const underWay = messages.filter(
        (each) => each.ends === undefined && each.from === from && each.to === to && each.sent < number,
      )
      const found = underWay.find((each) => each.text === text)
      if (found !== undefined) Object.assign(found, { ends: number, lost: as === 'lost' })
      else
        messages.push({ from, to, text, sent: as === 'lost' ? number : 0, ends: number, lost: as === 'lost' })
    }
    for (const { from, to, text, as } of step.messages)
      if (as === 'sent') messages.push({ from, to, text, sent: number, ends: undefined, lost: false })
  })
  const steps = path.steps.map((step, at) =>
    sequenceStep(step, at + 1, processes, at + 1 >= (path.loop ?? Infinity)),
  )
  const sequence = { lifelines: processes, steps, messages, violation }
  return path.opening === undefined ? sequence : folded(sequence, path.opening)
}

/** The sequence with its first steps as one row. Messages within them are not drawn. */
function folded(sequence: Sequence, { steps: count, text, changes }: DrawnOpening): Sequence {
  const { lifelines, steps, messages } = sequence
  const rowOf = (number: number): number => (number === 0 ? 0 : Math.max(1, number - count + 1))
  const opening: SequenceStep = {
    number: 1,
    label: `1-${count}`,
    text,
    rules: [],
    changes,
    at: concerned({ text, changes }, lifelines),
    kind: 'step',
  }
  const isWithin = ({ ends }: SequenceMessage): boolean => ends !== undefined && ends <= count
  return {
    ...sequence,
    steps: [opening, ...steps.slice(count)].map((step, at) => ({
      ...step,
      number: at + 1,
    })),
    messages: messages
      .filter((message) => !isWithin(message))
      .map((message) => ({
        ...message,
        sent: rowOf(message.sent),
        ends: message.ends === undefined ? undefined : rowOf(message.ends),
      })),
  }
}

function sequenceStep(
  step: DrawnStep,
  number: number,
  processes: readonly string[],
  isRepeated: boolean,
): SequenceStep {
  const { text, rules, changes, process } = step
  const kind = /\bcrash(es)?\b/i.test(text) ? 'crash' : /\b(re)?starts\b/i.test(text) ? 'restart' : 'step'
  const taken = step.messages.find(({ as }) => as === 'taken' || as === 'ended')
  const who = process ?? taken?.to
  const at = who === undefined ? concerned(step, processes) : [who]
  return { number, label: isRepeated ? `↻${number}` : String(number), text, rules, changes, kind, at }
}

/** The processes that a step of the world changes, or else those that its text names. */
function concerned(
  { text, changes }: Pick<DrawnStep, 'text' | 'changes'>,
  processes: readonly string[],
): number[] {
  const changed = processes.flatMap((name, at) => (changes.some(({ what }) => what === name) ? [at] : []))
  return changed.length > 0 ? changed : named(text, processes)
}

/** The processes in a text: `server 1`, but not `server 12`. */
function named(text: string, processes: readonly string[]): number[] {
  const words = ` ${text} `
  return processes.flatMap((name, at) => {
    const place = words.indexOf(name)
    if (place === -1) return []
    const [before = '', after = ''] = [words[place - 1], words[place + name.length]]
    return /[A-Za-z0-9]/.test(before) || /[A-Za-z0-9]/.test(after) ? [] : [at]
  })
}

/** The steps between which each lifeline is down. */
export function downTimes({
  lifelines,
  steps,
}: Sequence): readonly (readonly [from: number, to: number])[][] {
  return lifelines.map((_, lifeline) => {
    const spans: [number, number][] = []
    let from: number | undefined
    for (const { number, kind, at } of steps) {
      if (!at.includes(lifeline)) continue
      if (kind === 'crash') from ??= number
      else if (from !== undefined && kind === 'restart') {
        spans.push([from, number])
        from = undefined
      }
    }
    return from === undefined ? spans : [...spans, [from, steps.length + 1]]
  })
}
