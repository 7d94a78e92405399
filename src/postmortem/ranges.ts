/** Interval arithmetic on zxids for the post-mortem. A range is within one epoch, and includes both ends. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { formatHex } from '../core/tree/zxid.js'

export interface Range {
  readonly first: Zxid
  readonly last: Zxid
}

export const later = (one: Zxid, other: Zxid): Zxid => (one > other ? one : other)
export const earlier = (one: Zxid, other: Zxid): Zxid => (one < other ? one : other)
export const byZxid = (one: Zxid, other: Zxid): number => (one < other ? -1 : one > other ? 1 : 0)

export const contains = ({ first, last }: Range, zxid: Zxid): boolean => first <= zxid && zxid <= last
export const sizeOf = ({ first, last }: Range): number => Number(last - first) + 1
export const totalSize = (ranges: readonly Range[]): number =>
  ranges.reduce((sum, each) => sum + sizeOf(each), 0)

export function overlap(one: Range, other: Range): Range | undefined {
  const [first, last] = [later(one.first, other.first), earlier(one.last, other.last)]
  return first <= last ? { first, last } : undefined
}

/** The same zxids in as few ranges as possible, in order. */
export function merged(ranges: readonly Range[]): Range[] {
  const all: Range[] = []
  for (const { first, last } of ranges.toSorted((a, b) => byZxid(a.first, b.first))) {
    const before = all.at(-1)
    if (before === undefined || first > before.last + 1n) all.push({ first, last })
    else all[all.length - 1] = { first: before.first, last: later(before.last, last) }
  }
  return all
}

export function formatRange({ first, last }: Range): string {
  return first === last ? formatHex(first) : `${formatHex(first)} to ${formatHex(last)}`
}
