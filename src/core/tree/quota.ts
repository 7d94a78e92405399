/** Quotas: limits and usage, stored as text in znodes under `/zookeeper/quota`. */
import { isLong } from './znode.js'

const quotaRoot = '/zookeeper/quota'
export const limitName = 'zookeeper_limits'
export const statName = 'zookeeper_stats'

/** TREE-90: where the limits of a path are kept. */
export function limitPath(path: string): string {
  return `${quotaRoot}${path}/${limitName}`
}

/** Where the counts of a path are kept. */
export function statPath(path: string): string {
  return `${quotaRoot}${path}/${statName}`
}

/** The path that a quota applies to, from the parent of a znode under `/zookeeper/quota`. */
export function quotaOwner(parent: string): string {
  return parent.slice(quotaRoot.length)
}

/** Whether a parent is inside `/zookeeper/quota`. */
export function holdsQuotas(parent: string): boolean {
  return parent.startsWith(quotaRoot)
}

/** The numbers of a limit or a usage; -1 for none. */
interface QuotaNumbers {
  count: number
  bytes: number
  countHardLimit: number
  byteHardLimit: number
}

/** The text of a limit or a usage. */
interface QuotaText {
  readonly numbers: Readonly<QuotaNumbers>
  /** The keys that follow `count` and `bytes`, formatted. */
  readonly rest: string
}

/** WIRE-85: each write below a quota reads its texts, so a long one is parsed only once. The tree keeps its buffer. */
const longTexts = new WeakMap<Uint8Array, QuotaText>()

/** TREE-95: parses `count=5,bytes=10=;byteHardLimit=20;countHardLimit=6`. Unreadable parts count as absent. */
export function parseQuota(data: Uint8Array | null): Readonly<QuotaNumbers> {
  return readText(data).numbers
}

/** Formats a usage. Other keys in `before` are kept, in alphabetical order. */
export function formatCounts(count: number, bytes: number, before: Uint8Array | null): Uint8Array {
  const { numbers, rest } = readText(before)
  const head = `count=${count},bytes=${bytes}`
  const data = Buffer.alloc(head.length + rest.length, head + rest, 'latin1')
  if (isLong(data.length)) {
    const written = { count: parseNumber(String(count)), bytes: parseNumber(String(bytes)) }
    longTexts.set(data, { numbers: { ...numbers, ...written }, rest })
  }
  return data
}

function readText(data: Uint8Array | null): QuotaText {
  if (data === null) return parseText('')
  const text = longTexts.get(data) ?? parseText(Buffer.from(data).toString('latin1'))
  if (isLong(data.length)) longTexts.set(data, text)
  return text
}

function parseText(text: string): QuotaText {
  const values = new Map<string, number>()
  for (const pair of text.split(/[,;]+/)) {
    const [key = '', value = ''] = pair.split('=', 2)
    if (key !== '') values.set(key, parseNumber(value))
  }
  const valueOf = (key: string): number => values.get(key) ?? -1
  const others = [...values.keys()].filter((key) => key !== 'count' && key !== 'bytes').sort()
  return {
    numbers: {
      count: valueOf('count'),
      bytes: valueOf('bytes'),
      countHardLimit: valueOf('countHardLimit'),
      byteHardLimit: valueOf('byteHardLimit'),
    },
    rest: others.length === 0 ? '' : `=${others.map((key) => `;${key}=${valueOf(key)}`).join('')}`,
  }
}

const parseNumber = (text: string): number => (/^-?\d+$/.test(text) ? Number(text) : -1)

/** TREE-92: whether a change of so many znodes and bytes exceeds a hard limit. Soft limits refuse nothing. */
export function exceedsHardLimit(
  limits: QuotaNumbers,
  counts: QuotaNumbers,
  countDiff: number,
  bytesDiff: number,
): boolean {
  return (
    !fits(limits.countHardLimit, counts.count, countDiff) ||
    !fits(limits.byteHardLimit, counts.bytes, bytesDiff)
  )
}

const fits = (limit: number, current: number, diff: number): boolean =>
  diff === 0 || limit <= -1 || current + diff <= limit
