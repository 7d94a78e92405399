/** `zoospec snapshot verify`: checks whole snapshots. */
import { numbered } from '../../base/text/format-numbers.js'
import { InputError } from '../../check/model/input-error.js'
import { formatHex } from '../../core/tree/zxid.js'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { describeSkipped } from '../arguments/data-files.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { standardOutput } from '../terminal/output.js'
import { snapshotsAt } from './snapshot-file.js'
import { type VerifiedSnapshot, verifySnapshot } from './verify-snapshot.js'

export const syntax = defineSyntax({
  usage: 'snapshot verify FILE... [--json]',
  about: `Verifies the checksums of snapshots, the digest of the tree, and that each znode has a parent.
A FILE may be a data directory, which means all of its snapshots.
Exit codes: 0: all are intact; 1: a snapshot is damaged; 2: there is no such file.`,
  positional: { min: 1, max: Infinity, missing: 'zoospec snapshot verify needs a FILE' },
  flags: { json: flag.toggle('print one JSON object for each file') },
})

export async function main(
  args: readonly string[],
  output = standardOutput(),
  aside: { write(text: string): unknown } = process.stderr,
): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  let isDamaged = false
  for (const file of positional.flatMap(snapshotsAt)) {
    const found = await verifySnapshot(file).catch((error: unknown) => {
      if (error instanceof InputError) return error.message.replace(`${file}: `, '')
      throw error
    })
    const problems = typeof found === 'string' ? [found] : found.problems
    if (problems.length > 0) isDamaged = true
    if (flags.json) output.line(JSON.stringify({ file, whole: problems.length === 0, problems }))
    else if (typeof found !== 'string' && problems.length === 0) output.line(`${file}: ${describe(found)}`)
    else for (const problem of problems) output.line(`${file}: ${problem}`)
    await output.flush()
  }
  for (const name of positional)
    for (const line of describeSkipped(new FileDisk(), 'snapshot', name)) aside.write(`${line}\n`)
  return isDamaged ? 1 : 0
}

function describe({ znodes, scanned: { zxid, trailer }, isDigestCompared }: VerifiedSnapshot): string {
  const about = `intact, ${numbered(znodes, 'znode')} at zxid ${zxid === undefined ? 'unknown' : formatHex(zxid)}`
  const { digest } = trailer
  if (isDigestCompared) return `${about}, with the right digest`
  if (digest === undefined || digest.zxid === 0n) return `${about}, without a digest`
  if (digest.zxid === zxid)
    return `${about}; its digest can't be compared, as when the tree has a later change`
  return `${about}; its digest is of ${formatHex(digest.zxid)}: a server compares it when it has replayed the log up to there`
}
