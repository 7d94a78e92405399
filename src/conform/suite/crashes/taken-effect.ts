/** The durability check of `run-crashes.ts`: infers from the recovered tree which writes have survived a crash, and in which order. */
import type { Reply, Zxid } from '../../../../spec/vocabulary/index.js'
import type { Asked } from '../../../../spec/service/service-events.js'
import { formatHex } from '../../../core/tree/zxid.js'
import type { CaseClient } from '../case-client.js'
import { DeviationError } from '../oracle/deviation.js'
import type { Subtree } from '../oracle/read-subtree.js'
import { masked } from '../oracle/failure-code.js'

/** A sent write with its reply, if one came. */
export interface SentWrite {
  readonly from: CaseClient
  /** The line of the case. */
  readonly text: string
  readonly xid: number
  readonly request: Asked
  readonly reply: Reply | undefined
}

interface AppliedWrite extends SentWrite {
  readonly zxid: Zxid
}

/**
 * The writes that took effect, in order. Throws {@link DeviationError} if an acknowledged write is missing, or one that the same client
 * sent before a surviving one.
 * @param writes each client's writes, in the order of sending
 */
export function effectiveWrites(
  writes: readonly (readonly SentWrite[])[],
  found: Subtree,
): readonly AppliedWrite[] {
  const places = placesIn(found)
  const appliedWrites = writes.flatMap((own) => prefixOf(own, places))
  return appliedWrites.sort((a, b) => (a.zxid < b.zxid ? -1 : 1))
}

/** SERVICE-23: returns the surviving writes of one client, which must be a prefix of those that it sent. */
function prefixOf(own: readonly SentWrite[], places: Places): readonly AppliedWrite[] {
  const there: AppliedWrite[] = []
  let missing: SentWrite | undefined
  for (const write of own) {
    const { text, reply, from } = write
    // A refused write leaves nothing in the tree, so only its reply tells its zxid.
    const zxid = reply !== undefined && reply.err !== 0 ? reply.zxid : placeOf(write, places)
    if (reply !== undefined && zxid !== reply.zxid) {
      const now = zxid === undefined ? 'is missing' : `has zxid ${formatHex(zxid)}`
      throw new DeviationError(
        'SERVICE-70',
        `${zxid === undefined ? 'write-lost' : 'write-moved'} ${masked(text)}`,
        `"${text}" was answered with zxid ${formatHex(reply.zxid)}, and ${now} after the crash`,
      )
    }
    if (zxid === undefined) {
      missing ??= write
      continue
    }
    if (missing !== undefined)
      throw new DeviationError(
        'SERVICE-23',
        `write-skipped ${masked(`${from.name} ${missing.text} ${text}`)}`,
        `${from.name} sent "${missing.text}" before "${text}", but only the second survived the crash`,
      )
    const before = there.at(-1)
    if (before !== undefined && before.zxid >= zxid)
      throw new DeviationError(
        'SERVICE-23',
        `writes-reordered ${masked(`${from.name} ${before.text} ${text}`)}`,
        `${from.name} sent "${before.text}" before "${text}", but their zxids are ${formatHex(before.zxid)} and ${formatHex(zxid)}`,
      )
    there.push({ ...write, zxid })
  }
  return there
}

/** Finds the effects of writes: the creation of a path, and the last write of some data. */
interface Places {
  readonly created: ReadonlyMap<string, Zxid>
  readonly written: ReadonlyMap<string, Zxid>
}

function placesIn(found: Subtree): Places {
  const created = new Map<string, Zxid>()
  const written = new Map<string, Zxid>()
  for (const [path, { data, stat }] of found) {
    created.set(path, stat.czxid)
    written.set(textOf(data), stat.mzxid)
  }
  return { created, written }
}

const textOf = (data: Uint8Array | null): string => Buffer.from(data ?? []).toString('latin1')

function placeOf({ text, request }: SentWrite, { created, written }: Places): Zxid | undefined {
  const parts = request.op === 'multi' ? request.ops : [request]
  const zxids = parts.map((part) => {
    if (part.op === 'setData') return written.get(textOf(part.data))
    if (part.op !== 'create' && part.op !== 'create2')
      throw new Error(`nobody can tell whether ${part.op} took effect`)
    return isSequential(part.flags) ? written.get(textOf(part.data)) : created.get(part.path)
  })
  // SERVICE-21: a multi is atomic, so all its parts have one zxid, or all are missing.
  if (new Set(zxids).size > 1) {
    const shown = zxids.map((zxid) => (zxid === undefined ? 'missing' : formatHex(zxid))).join(', ')
    throw new DeviationError(
      'SERVICE-21',
      `multi-torn ${masked(text)} ${zxids.map((zxid) => zxid !== undefined).join()}`,
      `the parts of "${text}" have these zxids after the crash: ${shown}`,
      ['the same zxid, or all are missing'],
    )
  }
  return zxids[0]
}

/** @param flags a {@link CreateMode} */
const isSequential = (flags: number): boolean => (flags & 2) !== 0
