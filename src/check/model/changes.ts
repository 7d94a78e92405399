/** Diffs two states field by field, in the display form that a model's `show` returns. Counterexamples and scenarios print the result. */
import { formatValue } from '../../base/text/changed-part.js'
import type { ToldMessage } from './model.js'
import { isValue, type ShownChange, type ShownPart, type ShownState, type ShownValue } from './shown.js'

/** The fields that differ. A field that one state lacks counts as empty. */
export function changesBetween(before: ShownState, after: ShownState): readonly ShownChange[] {
  const parts = new Set([...Object.keys(before), ...Object.keys(after)])
  return [...parts].flatMap((what) => changesOf(what, before[what] ?? '', after[what] ?? ''))
}

/** Drops the changes of channels, because the step's messages already show them. */
export function changesBeside(
  changes: readonly ShownChange[],
  messages: readonly ToldMessage[] | undefined,
  processes: readonly string[],
): readonly ShownChange[] {
  if (messages === undefined) return changes
  const channels = new Set(processes.flatMap((from) => processes.map((to) => channelName(from, to))))
  return changes.filter(({ what }) => !channels.has(what))
}

/** The name that `show` gives to the channel between two processes. */
export const channelName = (from: string, to: string): string => `${from} to ${to}`

function changesOf(what: string, before: ShownPart, after: ShownPart): readonly ShownChange[] {
  // A part that appears or disappears is diffed against an empty record.
  const was = before === '' && !isValue(after) ? {} : before
  const is = after === '' && !isValue(before) ? {} : after
  if (isValue(was) || isValue(is)) return changed(what, undefined, valueOf(was), valueOf(is))
  const fields = new Set([...Object.keys(is), ...Object.keys(was)])
  return [...fields].flatMap((field) => changed(what, field, was[field] ?? '', is[field] ?? ''))
}

function changed(
  what: string,
  field: string | undefined,
  before: ShownValue,
  after: ShownValue,
): readonly ShownChange[] {
  if (formatValue(before) === formatValue(after)) return []
  return [{ what, ...(field === undefined ? {} : { field }), before, after }]
}

/** A part as one value. */
function valueOf(part: ShownPart): ShownValue {
  return isValue(part) ? part : formatPart(part)
}

/** A part of a state in a line: `role looking; log nothing`. */
export function formatPart(part: ShownPart): string {
  if (isValue(part)) return formatValue(part)
  return Object.entries(part)
    .map(([field, value]) => `${field} ${formatValue(value)}`)
    .join('; ')
}
