/** `zoospec snapshot diff`: compares two snapshots znode by znode, or by subtrees. */
import type { Acl } from '../../../spec/vocabulary/index.js'
import { amount } from '../../base/text/format-numbers.js'
import { InputError } from '../../check/model/input-error.js'
import { crc32Of } from '../../core/tree/digest/crc32.js'
import { znodeDigest } from '../../core/tree/digest/znode-digest.js'
import type { StoredZnode } from '../../core/tree/znode.js'
import { nodeCompression } from '../../server/io/disk/node-compression.js'
import * as flag from '../arguments/flag.js'
import { isWithin, pathOf } from '../arguments/stored-values.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { type LongOutput, standardOutput } from '../terminal/output.js'
import { openTree, type TreeScan } from './compared-tree.js'
import { shownPath } from './format-znode.js'
import { SubtreeSizes } from './subtree-sizes.js'

export const syntax = defineSyntax({
  usage: 'snapshot diff A B [PATH] [...]',
  about: `Prints each znode that was added (+), removed (-) or changed (~) from snapshot A to snapshot B, at and below PATH.
If A or B is a data directory, its logs are applied to its newest snapshot before the comparison.
Exit codes: 0: the same tree; 1: there are differences; 2: a file can't be read or is damaged, a directory lacks its logs, or neither tree has PATH.`,
  positional: { min: 2, max: 3, missing: 'zoospec snapshot diff needs two snapshots' },
  flags: {
    bytes: flag.whole('N', 'compare subtrees, and print those whose data grew or shrank by N bytes or more'),
    znodes: flag.whole(
      'N',
      'print subtrees that grew or shrank by N znodes or more; with --bytes, either suffices',
    ),
    depth: flag.whole('N', 'compare subtrees down to this depth', { min: 0, default: 3 }),
    json: flag.toggle('print a JSON object for each line'),
  },
})

interface Comparison {
  /** Each visits the znodes at and below `top`. */
  readonly before: TreeScan
  readonly after: TreeScan
  readonly top: string
  readonly output: LongOutput
  readonly isJson: boolean
}

export async function main(args: readonly string[], output = standardOutput()): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const [a, b, below] = positional
  // With only --depth, any difference counts. With one threshold, the other one is off.
  const hasThreshold = flags.bytes !== undefined || flags.znodes !== undefined
  const min = hasThreshold ? Infinity : 1
  const { bytes = min, znodes = min, depth } = flags
  const top = pathOf(below)
  const comparison = { ...belowTop(openTree(a), openTree(b), top), top, output, isJson: flags.json }
  const isBySubtree = hasThreshold || flags.given.has('depth')
  const found = isBySubtree
    ? await compareSubtrees(comparison, depth, bytes, znodes)
    : await compareZnodes(comparison)
  await output.flush()
  return found === 0 ? 0 : 1
}

/** Restricts two scans to a subtree. The second one throws if neither has it, because a misspelt path would compare nothing. */
function belowTop(first: TreeScan, second: TreeScan, top: string): Pick<Comparison, 'before' | 'after'> {
  let isFound = false
  const restrict =
    (scan: TreeScan): TreeScan =>
    (visit, pause) =>
      scan((path, node) => {
        if (!isWithin(path, top)) return
        isFound = true
        visit(path, node)
      }, pause)
  return {
    before: restrict(first),
    async after(visit, pause) {
      await restrict(second)(visit, pause)
      if (!isFound)
        throw new InputError(`neither tree has ${top}; expected the path of a znode in one of them`)
    },
  }
}

/** @returns how many znodes differ */
async function compareZnodes({ before, after, output, isJson }: Comparison): Promise<number> {
  const index = new ZnodeIndex()
  const mark = znodeMarker()
  await before((path, node) => index.add(path, mark(path, node)))
  const counts = { added: 0, removed: 0, changed: 0 }
  const print = (change: keyof typeof counts, path: string, why: readonly string[], bytes: number) => {
    counts[change]++
    if (isJson) output.line(JSON.stringify({ change, path: shownPath(path), bytes, why }))
    else {
      const sign = { added: '+', removed: '-', changed: '~' }[change]
      output.line(
        `${sign} ${shownPath(path)}  ${why.length === 0 ? `${amount(bytes)} bytes` : why.join(', ')}`,
      )
    }
  }
  const visit = (path: string, now: ZnodeMark) => {
    const earlier = index.take(path)
    if (earlier === undefined) print('added', path, [], now.bytes)
    else if (earlier.digest !== now.digest || earlier.acl !== now.acl)
      print('changed', path, reasons(earlier, now), now.bytes)
  }
  await after(
    (path, node) => visit(path, mark(path, node)),
    () => output.flush(),
  )
  for (const [path, { bytes }] of index.left()) print('removed', path, [], bytes)
  const { added, removed, changed } = counts
  if (!isJson)
    output.line(
      added + removed + changed === 0
        ? 'the trees are the same'
        : `${amount(added)} added, ${amount(removed)} removed, ${amount(changed)} changed`,
    )
  return added + removed + changed
}

function reasons(before: ZnodeMark, now: ZnodeMark): string[] {
  const why: string[] = []
  if (before.czxid !== now.czxid) why.push('deleted and created again')
  if (before.data !== now.data || before.bytes !== now.bytes)
    why.push(`data ${amount(before.bytes)} → ${amount(now.bytes)} bytes`)
  if (before.version !== now.version) why.push(`version ${before.version} → ${now.version}`)
  if (before.acl !== now.acl) why.push('ACL')
  return why.length === 0 ? ['Stat'] : why
}

/** @returns how many subtrees differ by so many bytes or znodes */
async function compareSubtrees(
  { before, after, top, output, isJson }: Comparison,
  depth: number,
  minBytes: number,
  minZnodes: number,
): Promise<number> {
  const sizesOf = async (scan: TreeScan) => {
    const sizes = new SubtreeSizes(top, depth)
    await scan((path, node) => sizes.add(path, node))
    return sizes.sizes
  }
  const [earlier, later] = [await sizesOf(before), await sizesOf(after)]
  const none = { bytes: 0, znodes: 0 }
  let count = 0
  for (const path of new Set([...earlier.keys(), ...later.keys()])) {
    const [was, is] = [earlier.get(path) ?? none, later.get(path) ?? none]
    const [bytes, znodes] = [is.bytes - was.bytes, is.znodes - was.znodes]
    if (Math.abs(bytes) < minBytes && Math.abs(znodes) < minZnodes) continue
    count++
    const name = shownPath(path)
    const change = `${signed(bytes)} bytes (${amount(is.bytes)})  ${signed(znodes)} znodes (${amount(is.znodes)})`
    output.line(isJson ? JSON.stringify({ path: name, before: was, after: is }) : `${name}  ${change}`)
  }
  if (!isJson && count === 0) output.line('no subtree differs by as much')
  return count
}

const signed = (value: number): string => (value < 0 ? `-${amount(-value)}` : `+${amount(value)}`)

// Remembers the znodes of a snapshot in a few bytes each, to compare another snapshot with them.

const crc32 = crc32Of(nodeCompression)

/** A fingerprint of a znode. `data` and `acl` are CRCs. */
interface ZnodeMark {
  /** A hash of path, data and Stat. */
  readonly digest: number
  readonly data: number
  readonly acl: number
  readonly bytes: number
  readonly version: number
  readonly czxid: bigint
}

const noData = Buffer.alloc(0)

/** Returns a function that fingerprints znodes. Znodes share ACL objects, so each ACL is hashed once. */
function znodeMarker(): (path: string, node: StoredZnode) => ZnodeMark {
  const acls = new Map<readonly Acl[], number>()
  return (path, node) => {
    let acl = acls.get(node.acl)
    if (acl === undefined) acls.set(node.acl, (acl = crc32(Buffer.from(JSON.stringify(node.acl)), 0) | 0))
    return {
      digest: znodeDigest(crc32, path, node),
      data: crc32(node.data ?? noData, 0) | 0,
      acl,
      bytes: node.dataLength,
      version: node.version,
      czxid: node.czxid,
    }
  }
}

/** The marks by path, packed into typed arrays: a row is five integers in `numbers`, and one entry in `czxids`. */
class ZnodeIndex {
  private readonly rows = new Map<string, number>()
  private numbers = new Int32Array(5 << 10)
  private czxids = new BigInt64Array(1 << 10)

  add(path: string, { digest, data, acl, bytes, version, czxid }: ZnodeMark): void {
    const row = this.rows.size
    if (row === this.czxids.length) this.grow()
    this.numbers.set([digest, data, acl, bytes, version], 5 * row)
    this.czxids[row] = czxid
    this.rows.set(path, row)
  }

  /** Removes and returns a path's mark. The marks that are `left` at the end are those of removed znodes. */
  take(path: string): ZnodeMark | undefined {
    const row = this.rows.get(path)
    if (row === undefined) return undefined
    this.rows.delete(path)
    return this.at(row)
  }

  *left(): Generator<[string, ZnodeMark]> {
    for (const [path, row] of this.rows) yield [path, this.at(row)]
  }

  private at(row: number): ZnodeMark {
    const [digest, data, acl, bytes, version] = this.numbers.subarray(5 * row) as unknown as number[]
    return {
      digest: digest!,
      data: data!,
      acl: acl!,
      bytes: bytes!,
      version: version!,
      czxid: this.czxids[row]!,
    }
  }

  private grow(): void {
    const { numbers, czxids } = this
    this.numbers = new Int32Array(2 * numbers.length)
    this.numbers.set(numbers)
    this.czxids = new BigInt64Array(2 * czxids.length)
    this.czxids.set(czxids)
  }
}
