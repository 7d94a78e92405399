/** `zoospec backup`: saves all data of a server to a file, and checks it. */
import { appendFileSync, createWriteStream, existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { numbered } from '../../base/text/format-numbers.js'
import { InputError } from '../../check/model/input-error.js'
import { formatHex } from '../../core/tree/zxid.js'
import { AdminError, downloadSnapshot } from '../../server/io/admin-client/admin-client.js'
import { backUpStopped } from '../../server/io/disk/stopped-data.js'
import { findHeir, handOver, privateMode } from '../../server/io/disk/file-owners.js'
import { StorageError } from '../../server/storage/errors.js'
import { fileName } from '../../server/storage/names.js'
import { writeSnapshot } from '../../server/storage/snapshot/snapshot-format.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { verifySnapshot } from '../snapshot/verify-snapshot.js'
import { type Output, terminal } from '../terminal/output.js'
import { type BackupTarget, backupTarget, targetFlags } from './backup-target.js'
import { shownTransfer } from './shown-transfer.js'
import { type Cutoff, buildTreeBefore, readBefore } from './tree-before.js'

export const syntax = defineSyntax({
  usage: 'backup [SERVER|DIR] [--out FILE]',
  about: `Saves all data of a server to a file, and verifies it. SERVER is the address of its admin server, such as http://127.0.0.1:8080
(default). If the server is stopped, pass its dataDir instead.
Exit codes: 0: saved; 2: not saved.`,
  positional: { max: 1 },
  flags: {
    out: flag.text(
      'FILE',
      'write the backup to FILE, which must not exist yet (default: snapshot.ZXID in the current directory)',
    ),
    before: flag.custom(
      'ZXID|TIME',
      'with DIR: save the tree as it was before a transaction, or before a time such as "2026-12-22 14:44:20" (UTC)',
      readBefore,
    ),
    ...targetFlags,
    'no-log-dir': flag.toggle(
      'confirm that the server has no dataLogDir, so that a directory with a snapshot and no log is accepted',
    ),
  },
})

export async function main(
  args: readonly string[],
  output: Pick<Output, 'write'> & Partial<Output> = terminal(),
): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const target = await backupTarget(positional[0], flags)
  const { before, out } = flags
  if (out !== undefined && existsSync(out)) throw new InputError(`${out} exists already`)
  // The draft is beside the destination, so that an atomic rename can publish the verified file.
  const draft = mkdtempSync(join(out !== undefined ? dirname(resolve(out)) : '.', '.backup-'))
  try {
    const file = await save(
      target,
      draft,
      { hasNoLogDir: flags['no-log-dir'], before },
      { aside: process.stderr, ...output },
    )
    const { znodes, scanned, problems } = await verifySnapshot(file)
    if (problems.length > 0) throw new InputError(`the backup is damaged: ${problems.join('; ')}`)
    const zxid = formatHex(scanned.zxid ?? 0n)
    const path = out ?? `snapshot.${zxid.slice(2)}`
    if (existsSync(path)) throw new InputError(`${path} exists already`)
    renameSync(file, path)
    handOver(path, findHeir(path))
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
  { hasNoLogDir, before }: { readonly hasNoLogDir: boolean; readonly before: Cutoff | undefined },
  output: Pick<Output, 'aside'>,
): Promise<string> {
  if (target.kind === 'stopped') {
    if (before === undefined) return backUpStopped(target.data, resolve(folder), hasNoLogDir)
    const { tree, sessions } = buildTreeBefore(target.data, hasNoLogDir, before)
    const earlier = join(folder, fileName('snapshot', tree.lastProcessedZxid))
    for (const chunk of writeSnapshot(tree, [...sessions]))
      appendFileSync(earlier, chunk, { mode: privateMode })
    return earlier
  }
  const file = join(folder, 'snapshot')
  await shownTransfer(output, 'received', (onProgress) =>
    downloadSnapshot(target.address, () => createWriteStream(file, { mode: privateMode }), { onProgress }),
  )
  return file
}
