/** `zoospec snapshot show`: sizes of a snapshot, or all of its znodes. */
import { amount, numbered } from '../../base/text/format-numbers.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { StoredZnode } from '../../core/tree/znode.js'
import { dataForm, isWithin, pathOf } from '../arguments/stored-values.js'
import { wholeNumber } from '../arguments/whole-number.js'
import { type LongOutput, standardOutput } from '../terminal/output.js'
import { parseArguments, UsageError } from '../usage.js'
import { shownPath, znodeJson, znodeLine } from './format-znode.js'
import { showFlags, showHelp } from './show-help.js'
import { type ScannedSnapshot, scanSnapshot, snapshotsAt } from './snapshot-file.js'
import { SubtreeSizes } from './subtree-sizes.js'

/** Subtrees that are listed for people. */
const rows = 30

export async function snapshotShow(
  args: readonly string[],
  output: LongOutput = standardOutput(),
): Promise<number> {
  const { positional, flags } = parseArguments(args, showFlags, 2, showHelp)
  const [named, below] = positional
  if (named === undefined) throw new UsageError('zoospec snapshot show needs a FILE', showHelp)
  const top = pathOf(below, showHelp)
  const data = dataForm(flags, showHelp)
  const depth = wholeNumber(flags, 'depth', showHelp, { usual: 1, least: 0 })
  const largest = wholeNumber(flags, 'largest', showHelp, { usual: 10, least: 0 })
  const isList = flags.has('list') || data !== undefined
  const isJson = flags.has('json')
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
  if (flags.has('sessions') && !isJson)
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
