/** `zoospec merge`: combines the reports of a sharded run (its "parts") into one verdict. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join, dirname } from 'node:path'
import { formatMerged } from '../../base/shards/format-merged.js'
import { type MergedReport, mergeParts, differenceOf } from '../../base/shards/merge-parts.js'
import {
  isNamedLikePart,
  isPartReport,
  partFormat,
  type PartFinding,
  type PartReport,
} from '../../base/shards/part-report.js'
import { decodeText } from '../../base/text/decode-text.js'
import { commandWord } from '../../base/text/shell-word.js'
import { InputError } from '../../check/model/input-error.js'
import * as flag from '../arguments/flag.js'
import { failUnlessWritten, writeOrReport } from '../arguments/output-files.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { type Output, terminal } from '../terminal/output.js'

export const syntax = defineSyntax({
  usage: 'merge DIR [--out FILE] [--json]',
  about: `Merges the reports of a sharded run (--shard I/N, --report DIR) into one verdict. It reads DIR and its subdirectories.
Exit codes: 0: every part ran and found nothing; 1: a part found a failure; 2: the reports can't be merged;
3: nothing was found, but parts are missing or unfinished.`,
  positional: { min: 1, max: 1, missing: 'merge needs the directory with the reports' },
  flags: {
    out: flag.outputFile(
      'write the merged report to FILE, from which a later run can continue with --after (default DIR/merged.json)',
    ),
    json: flag.toggle('print the merged report as JSON'),
  },
})

const exitCodes: Readonly<Record<MergedReport['verdict'], number>> = {
  'found nothing': 0,
  found: 1,
  incomplete: 3,
}

export async function main(args: readonly string[], output: Output = terminal()): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const [folder] = positional
  const report = mergeParts(readParts(folder))
  const text = `${JSON.stringify(report, null, 1)}\n`
  const isWritten = writeOrReport(flags.out ?? join(folder, 'merged.json'), text, output)
  output.write(flags.json ? text : formatMerged(report, output.look))
  return failUnlessWritten(exitCodes[report.verdict], isWritten)
}

/**
 * Finds and reads the reports of a run's parts.
 * Throws an {@link InputError} if there are none, if one is damaged, or if they are of different runs.
 */
function readParts(folder: string): readonly PartReport[] {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new InputError(`${folder} is not a directory; expected the directory of --report`)
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()
  const reports = names.filter((name) => name.endsWith('.json')).map((name) => reportIn(join(folder, name)))
  const parts = reports.filter((report) => report !== undefined)
  if (parts.length === 0)
    throw new InputError(`${folder} has no reports of parts; expected those that --shard I/N writes`)
  const difference = differenceOf(parts)
  if (difference !== undefined)
    throw new InputError(
      `${folder} has parts of different runs: ${difference}. Expected one version of zoospec and the same flags for all parts, and a directory for each run`,
    )
  return parts
}

/** Undefined for another file. */
function reportIn(file: string): PartReport | undefined {
  const text = decodeText(readFileSync(file))
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (error) {
    if (!isNamedLikePart(file) && !text.includes(partFormat)) return undefined
    const why = (error as Error).message
    throw new InputError(`${file} is damaged: ${why}. Copy it again, or run its part again`)
  }
  if (!isPartReport(value)) return undefined
  const here = ({ again, ...finding }: PartFinding): PartFinding =>
    again === undefined
      ? finding
      : {
          ...finding,
          again: again.replace(/\{dir\}\S*/g, (path) =>
            commandWord(join(dirname(file), path.slice('{dir}'.length)), process.platform),
          ),
        }
  return { ...value, findings: value.findings.map(here) }
}
