/**
 * The file `sessionSecret` of a standalone server, from which it derives passwords that others can't compute (SESSION-14c).
 *
 * Apache, or a version without a secret, may have run on the same data, and its sessions must survive. So the secret is followed
 * by the first session id of each start that used it, and other sessions keep Apache's password.
 */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { decodeText } from '../../base/text/decode-text.js'
import { type Passwords, passwordOf } from '../../core/session/password.js'
import { type Disk, inFolder } from './disk.js'
import { adviceFor, reasonOf, StorageError } from './errors.js'
import { removeDraft, replaceFile } from './replace-file.js'
import { idsPerStart } from './session-ids-file.js'

const name = 'sessionSecret'

interface SecretOptions {
  readonly disk: Disk
  readonly folder: string
  /** SHA-256, in base64. */
  readonly hash: (text: string) => string
  /** The secret to store if there is none yet. */
  readonly newSecret: string
  /** The first session id of this start. */
  readonly firstId: SessionId
  /** The sessions that the server has found in its data. */
  readonly recovered: readonly SessionId[]
}

/** Stores the secret durably. Throws a StorageError. */
export async function startPasswords(options: SecretOptions): Promise<Passwords> {
  const { disk, folder, hash, newSecret, firstId, recovered } = options
  removeDraft(disk, folder, name)
  const { secret, starts } = readSecret(disk, folder) ?? { secret: newSecret, starts: [] }
  const issued = (start: SessionId, id: SessionId) => id >= start && id < start + idsPerStart
  const live = starts.filter((start) => recovered.some((id) => issued(start, id)))
  const foreign = new Set(recovered.filter((id) => !live.some((start) => issued(start, id))))
  try {
    await replaceFile(disk, folder, name, `${[secret, ...live, firstId].join('\n')}\n`)
  } catch (error) {
    throw new StorageError(inFolder(folder, name), `can't write it (${reasonOf(error)})`, adviceFor(error))
  }
  return (id) => {
    const own = Buffer.from(hash(`${secret} ${id}`), 'base64').subarray(0, 16)
    // A start that issued more than `idsPerStart` ids has sessions that only look foreign.
    return foreign.has(id) ? [passwordOf(id), own] : [own]
  }
}

function readSecret(disk: Disk, folder: string): { secret: string; starts: SessionId[] } | undefined {
  if (!disk.list(folder).includes(name)) return undefined
  const file = inFolder(folder, name)
  const [secret = '', ...starts] = decodeText(disk.read(file)).trim().split(/\s+/)
  if (/^[\da-f]{64}$/.test(secret) && starts.every((start) => /^\d+$/.test(start)))
    return { secret, starts: starts.map(BigInt) }
  throw new StorageError(
    file,
    'expected a secret of 64 hexadecimal digits, followed by session ids',
    'Restore it from a backup, or delete it, which ends the open sessions',
  )
}
