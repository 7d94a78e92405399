/** `zoospec merge`: makes one verdict of the parts of a run. */
import { join } from 'node:path'
import { formatMerged } from '../../base/shards/format-merged.js'
import { type Merged, mergeParts } from '../../base/shards/merge-parts.js'
import { checkWritable, writeOrReport } from '../arguments/output-files.js'
import { type Output, terminal } from '../terminal/output.js'
import { parseArguments, UsageError } from '../usage.js'
import { mergeFlags, mergeHelp } from './merge-help.js'
import { readParts } from './read-parts.js'

const exitCodes: Readonly<Record<Merged['verdict'], number>> = { 'found nothing': 0, found: 1, incomplete: 3 }

export async function merge(args: readonly string[], output: Output = terminal()): Promise<number> {
  const { positional, flags } = parseArguments(args, mergeFlags, 1, mergeHelp)
  const [folder] = positional
  if (folder === undefined) throw new UsageError('merge needs the folder with the reports', mergeHelp)
  checkWritable(flags, ['out'], mergeHelp)
  const merged = mergeParts(readParts(folder))
  const text = `${JSON.stringify(merged, null, 1)}\n`
  writeOrReport(String(flags.get('out') ?? join(folder, 'merged.json')), text, output)
  output.write(flags.has('json') ? text : formatMerged(merged, output.look))
  return exitCodes[merged.verdict]
}
