/** `zoospec restore`: replaces all data of a server by a backup. */
import { createReadStream } from 'node:fs'
import { numbered } from '../../base/text/format-numbers.js'
import { InputError } from '../../check/model/input-error.js'
import { formatHex } from '../../core/tree/zxid.js'
import { BackupError } from '../../server/backup/backup.js'
import {
  AdminError,
  uploadSnapshot,
  type AdminAddress,
  readVersion,
} from '../../server/io/admin-client/admin-client.js'
import { restoreStopped } from '../../server/io/disk/stopped-data.js'
import { StorageError } from '../../server/storage/errors.js'
import * as flag from '../arguments/flag.js'
import { requireFile } from '../arguments/input-file.js'
import { readId } from '../arguments/stored-values.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { verifySnapshot } from '../snapshot/verify-snapshot.js'
import { type Output, terminal } from '../terminal/output.js'
import { backupTarget, targetFlags } from './backup-target.js'
import { shownTransfer } from './shown-transfer.js'

export const syntax = defineSyntax({
  usage: 'restore FILE [SERVER|DIR]',
  about: `Replaces all data of a server with a backup. Every session ends. SERVER is the address of its admin server, such as
http://127.0.0.1:8080 (default); in an ensemble, the leader's. If the server is stopped, pass its dataDir instead.
A running server of Apache ZooKeeper is refused: stop it, and pass its dataDir.
The earlier files are kept in the directory version-2/replaced.ZXID.
A large restore can take minutes, and holds the tree in memory. It times out only if the server is silent for a minute.
Exit codes: 0: restored; 2: not restored, or the outcome is unknown because the leader changed meanwhile.`,
  positional: { min: 1, max: 2, missing: 'zoospec restore needs a FILE' },
  flags: {
    ...targetFlags,
    new: flag.toggle(
      'set up a new server in DIR: accept a DIR that is missing, or that contains other files',
    ),
    zxid: flag.custom(
      'ZXID',
      'with DIR: make the restored server start at this zxid. If restoring the servers of an ensemble printed different zxids, restore all of them again with the highest',
      readId,
    ),
  },
})

export async function main(
  args: readonly string[],
  output: Pick<Output, 'write'> & Partial<Output> = terminal(),
): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const [file, server] = positional
  requireFile(file, 'a backup, as zoospec backup writes it')
  const target = await backupTarget(server, flags)
  const { znodes, problems } = await verifySnapshot(file)
  if (problems.length > 0) throw new InputError(`${file} is damaged: ${problems.join('; ')}`)
  try {
    if (target.kind === 'stopped') {
      const options = { isNew: flags.new, zxid: flags.zxid }
      const tree = await restoreStopped(target.data, chunksOf(file), options)
      const zxid = formatHex(tree.zxid)
      output.write(`restored ${numbered(tree.znodes, 'znode')}; the server starts at zxid ${zxid}\n`)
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

/** Opens the file when its first chunk is due: the folder may be refused before. */
async function* chunksOf(file: string): AsyncGenerator<Uint8Array> {
  yield* createReadStream(file) as AsyncIterable<Uint8Array>
}

const apacheProcedure = `Its command restore, since 3.9, changes only the server that is asked, and a restart can undo it. Restore in the directories instead:
  1. Stop all servers.
  2. For each server, run: zoospec restore FILE DATADIR
     Add --log-dir DATALOGDIR if it has a dataLogDir.
  3. Start the servers when all commands have printed the same zxid.`

/** Throws unless the server is zoospec's. Apache's servers report success, but restore only the one that is asked. */
async function refuseApache(address: AdminAddress): Promise<void> {
  const version = await readVersion(address).catch((error: unknown) => {
    throw error instanceof AdminError ? new InputError(`nothing is restored: ${error.message}`) : error
  })
  if (version.includes('zoospec')) return
  const { origin } = new URL(address.url)
  throw new InputError(
    `nothing is restored: ${origin} is Apache ZooKeeper ${version.split('-')[0]!}.\n${apacheProcedure}`,
  )
}
