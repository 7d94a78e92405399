/** Reads the report of earlier runs that `--after` names. */
import { readFileSync } from 'node:fs'
import { InputError } from '../../check/model/input-error.js'
import { type MergedReport, mergedFormat } from '../../base/shards/merge-parts.js'
import { decodeText } from '../../base/text/decode-text.js'
import { requireFile } from '../arguments/input-file.js'

/** Throws an {@link InputError} for another file. @param command the command, and a flag that the earlier runs need to have */
export function readMerged(file: string, ...[verb, flag]: readonly [string, string?]): MergedReport {
  requireFile(file, 'the report that zoospec merge has written')
  const text = decodeText(readFileSync(file))
  let merged: Partial<MergedReport> | null
  try {
    merged = JSON.parse(text) as Partial<MergedReport> | null
  } catch (error) {
    throw new InputError(`${file} is damaged: ${(error as Error).message}`)
  }
  const wanted = flag === undefined ? verb : `${verb} --${flag}`
  if (merged?.format !== mergedFormat)
    throw new InputError(
      `${file} is not a merged report of zoospec ${wanted}; expected the output of zoospec merge`,
    )
  const { run } = merged as MergedReport
  if (run.verb !== verb || (flag !== undefined && run.flags[flag] === undefined))
    throw new InputError(
      `${file} is a merged report of zoospec ${run.verb}; expected one of zoospec ${wanted}`,
    )
  return merged as MergedReport
}
