/** `zoospec backup`: saves all data of a server to a file, and checks it. */
import { appendFileSync, createWriteStream, existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { InputError } from '../../check/model/input-error.js'
import { AdminError, downloadSnapshot } from '../../server/io/admin-client/admin-client.js'
import { backUpStopped } from '../../server/io/disk/stopped-data.js'
import { StorageError } from '../../server/storage/errors.js'
import { writeSnapshot } from '../../server/storage/snapshot/snapshot-format.js'
import { fileName } from '../../server/storage/names.js'
import { numbered } from '../../base/text/format-numbers.js'
import { formatHex } from '../../core/tree/zxid.js'
import { verifySnapshot } from '../snapshot/verify-snapshot.js'
import { type Output, terminal } from '../terminal/output.js'
import { parseArguments } from '../usage.js'
import { backupFlags, backupHelp } from './backup-help.js'
import { type BackupTarget, backupTarget } from './backup-target.js'
import { shownTransfer } from './shown-transfer.js'
import { type Before, buildTreeBefore, parseBefore } from './tree-before.js'

export async function backup(
  args: readonly string[],
  output: Pick<Output, 'write'> & Partial<Output> = terminal(),
): Promise<number> {
  const { positional, flags } = parseArguments(args, backupFlags, 1, backupHelp)
  const target = await backupTarget(positional[0], flags, backupHelp)
  const before = parseBefore(flags, backupHelp)
  const out = flags.get('out')
  if (typeof out === 'string' && existsSync(out)) throw new InputError(`${out} exists already`)
  // Beside its place, so that the file appears as a whole.
  const draft = mkdtempSync(join(typeof out === 'string' ? dirname(resolve(out)) : '.', '.backup-'))
  try {
    const file = await save(
      target,
      draft,
      { isAll: flags.has('no-log-dir'), before },
      { aside: process.stderr, ...output },
    )
    const { znodes, scanned, problems } = await verifySnapshot(file)
    if (problems.length > 0) throw new InputError(`the backup is damaged: ${problems.join('; ')}`)
    const zxid = formatHex(scanned.zxid ?? 0n)
    const path = typeof out === 'string' ? out : `snapshot.${zxid.slice(2)}`
    if (existsSync(path)) throw new InputError(`${path} exists already`)
    renameSync(file, path)
    output.write(`${path}: ${numbered(znodes, 'znode')} at zxid ${zxid}\n`)
    return 0
  } catch (error) {
    if (error instanceof AdminError || error instanceof StorageError) throw new InputError(error.message)
    throw error
  } finally {
    rmSync(draft, { recursive: true, force: true })
  }
}

/** @returns the path of the draft */
async function save(
  target: BackupTarget,
  folder: string,
  { isAll, before }: { readonly isAll: boolean; readonly before: Before | undefined },
  output: Pick<Output, 'aside'>,
): Promise<string> {
  if (target.kind === 'stopped') {
    if (before === undefined) return backUpStopped(target.data, resolve(folder), isAll)
    const { tree, sessions } = buildTreeBefore(target.data, isAll, before)
    const earlier = join(folder, fileName('snapshot', tree.lastProcessedZxid))
    for (const piece of writeSnapshot(tree, [...sessions])) appendFileSync(earlier, piece)
    return earlier
  }
  const file = join(folder, 'snapshot')
  await shownTransfer(output, 'received', (onProgress) =>
    downloadSnapshot(target.address, () => createWriteStream(file), { onProgress }),
  )
  return file
}
