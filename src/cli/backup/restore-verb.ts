/** `zoospec restore`: replaces all data of a server by a backup. */
import { createReadStream } from 'node:fs'
import { InputError } from '../../check/model/input-error.js'
import { AdminError, uploadSnapshot } from '../../server/io/admin-client/admin-client.js'
import { restoreStopped } from '../../server/io/disk/stopped-data.js'
import { BackupError } from '../../server/backup/backup.js'
import { StorageError } from '../../server/storage/errors.js'
import { numbered } from '../../base/text/format-numbers.js'
import { formatHex } from '../../core/tree/zxid.js'
import { idOf } from '../arguments/stored-values.js'
import { requireFile } from '../arguments/input-file.js'
import { verifySnapshot } from '../snapshot/verify-snapshot.js'
import { type Output, terminal } from '../terminal/output.js'
import { parseArguments, UsageError } from '../usage.js'
import { restoreFlags, restoreHelp } from './backup-help.js'
import { backupTarget } from './backup-target.js'
import { refuseApache } from './refuse-apache.js'
import { shownTransfer } from './shown-transfer.js'

export async function restore(
  args: readonly string[],
  output: Pick<Output, 'write'> & Partial<Output> = terminal(),
): Promise<number> {
  const { positional, flags } = parseArguments(args, restoreFlags, 2, restoreHelp)
  const [file, server] = positional
  if (file === undefined) throw new UsageError('zoospec restore needs a FILE', restoreHelp)
  requireFile(file, 'a backup, as zoospec backup writes it')
  const target = await backupTarget(server, flags, restoreHelp)
  const { znodes, problems } = await verifySnapshot(file)
  if (problems.length > 0) throw new InputError(`${file} is damaged: ${problems.join('; ')}`)
  try {
    if (target.kind === 'stopped') {
      const options = { isNew: flags.has('new'), zxid: idOf(flags, 'zxid', restoreHelp) }
      const restored = await restoreStopped(target.data, piecesOf(file), options)
      const zxid = formatHex(restored.zxid)
      output.write(`restored ${numbered(restored.znodes, 'znode')}; the server starts at zxid ${zxid}\n`)
      return 0
    }
    await refuseApache(target.address)
    await shownTransfer({ aside: process.stderr, ...output }, 'sent', (onProgress) =>
      uploadSnapshot(target.address, createReadStream(file), { onProgress }),
    )
    output.write(`restored ${numbered(znodes, 'znode')} (ephemeral ones end with their sessions)\n`)
    return 0
  } catch (error) {
    const isExpected = [AdminError, BackupError, StorageError].some((kind) => error instanceof kind)
    if (isExpected) throw new InputError((error as Error).message)
    throw error
  }
}

/** Opens the file when its first piece is due: the folder may be refused before. */
async function* piecesOf(file: string): AsyncGenerator<Uint8Array> {
  yield* createReadStream(file) as AsyncIterable<Uint8Array>
}
