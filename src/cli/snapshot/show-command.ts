/** `zoospec snapshot show`: sizes of a snapshot, or all of its znodes. */
import { amount, numbered } from '../../base/text/format-numbers.js'
import type { StoredZnode } from '../../core/tree/znode.js'
import { formatHex } from '../../core/tree/zxid.js'
import * as flag from '../arguments/flag.js'
import { isWithin, pathOf, readDataForm } from '../arguments/stored-values.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { standardOutput } from '../terminal/output.js'
import { shownPath, znodeJson, znodeLine } from './format-znode.js'
import { type ScannedSnapshot, scanSnapshot, snapshotsAt } from './snapshot-file.js'
import { SubtreeSizes } from './subtree-sizes.js'

export const syntax = defineSyntax({
  usage: 'snapshot show FILE [PATH] [...]',
  about: `Shows a snapshot of zoospec or of Apache ZooKeeper, compressed or not: its zxid, its subtrees by size and its largest znodes.
FILE may be a data directory; its newest snapshot is shown. With PATH, only that znode and those below it are shown.
Exit codes: 0: shown; 2: the file can't be read, or is damaged.`,
  positional: { min: 1, max: 2, missing: 'zoospec snapshot show needs a FILE' },
  flags: {
    list: flag.toggle('print every znode, one per line'),
    data: flag.custom('text|base64', 'print the data of each znode too; implies --list', readDataForm),
    depth: flag.whole('N', 'count subtrees down to this depth', { min: 0, default: 1 }),
    largest: flag.whole('N', 'list the N largest znodes', { min: 0, default: 10 }),
    sessions: flag.toggle('print the sessions'),
    json: flag.toggle('print JSON: one object, or with --list one for each znode'),
  },
})

/** The number of subtrees in the text output. */
const rows = 30

export async function main(args: readonly string[], output = standardOutput()): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const [named, below] = positional
  const top = pathOf(below)
  const { data, depth, largest, json: isJson } = flags
  const isList = flags.list || data !== undefined
  const file = snapshotsAt(named).at(-1)!
  const sizes = new SubtreeSizes(top, depth, largest)
  const format = isJson ? znodeJson : znodeLine
  const visit = (path: string, node: StoredZnode) => {
    if (!isWithin(path, top)) return
    if (isList) output.line(format(path, node, data))
    else sizes.add(path, node)
  }
  const scanned = await scanSnapshot(file, visit, () => output.flush())
  if (!isList) {
    const summary = isJson ? summaryJson : summaryLines
    for (const line of summary(file, scanned, sizes, top)) output.line(line)
  }
  if (flags.sessions && !isJson)
    for (const [id, timeout] of scanned.sessions)
      output.line(`session ${formatHex(id)}  timeout ${amount(timeout)} ms`)
  await output.flush()
  return 0
}

function* summaryLines(
  file: string,
  { zxid, sessions, trailer }: ScannedSnapshot,
  { sizes, largest }: SubtreeSizes,
  top: string,
): Generator<string> {
  const whole = sizes.get(top) ?? { znodes: 0, bytes: 0 }
  yield `${file}: the tree ${zxid === undefined ? 'of an unknown zxid' : `at zxid ${formatHex(zxid)}`}`
  yield `${numbered(whole.znodes, 'znode')}${top === '' ? '' : ` at and below ${top}`}, ${amount(whole.bytes)} bytes of data, ${numbered(sessions.length, 'session')}`
  const { digest } = trailer
  if (digest !== undefined && digest.zxid > 0n)
    yield `digest ${digest.digest} (version ${digest.version}) at zxid ${formatHex(digest.zxid)}`
  const ordered = [...sizes].sort(
    ([, one], [, other]) => other.bytes - one.bytes || other.znodes - one.znodes,
  )
  yield ''
  yield `${'bytes'.padStart(15)}  ${'znodes'.padStart(11)}  subtree`
  for (const [path, { bytes, znodes }] of ordered.slice(0, rows))
    yield `${amount(bytes).padStart(15)}  ${amount(znodes).padStart(11)}  ${shownPath(path)}`
  if (ordered.length > rows) yield `and ${amount(ordered.length - rows)} more; --json has all`
  if (largest.length === 0) return
  yield ''
  yield `${'bytes'.padStart(15)}  largest znodes`
  for (const { path, bytes } of largest) yield `${amount(bytes).padStart(15)}  ${shownPath(path)}`
}

function* summaryJson(
  file: string,
  { zxid, sessions, trailer: { digest } }: ScannedSnapshot,
  { sizes, largest }: SubtreeSizes,
): Generator<string> {
  yield JSON.stringify({
    file,
    zxid: zxid === undefined ? null : formatHex(zxid),
    digest:
      digest === undefined || digest.zxid === 0n
        ? null
        : { zxid: formatHex(digest.zxid), version: digest.version, value: String(digest.digest) },
    subtrees: [...sizes].map(([path, size]) => ({ path: shownPath(path), ...size })),
    largest: largest.map(({ path, bytes }) => ({ path: shownPath(path), bytes })),
    sessions: sessions.map(([id, timeout]) => ({ id: formatHex(id), timeout })),
  })
}
