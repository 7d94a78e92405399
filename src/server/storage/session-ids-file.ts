/**
 * The file `sessionIds`: the time from which the latest start generated session ids, so that ids never repeat if the clock is
 * set back (SESSION-11, SESSION-12).
 */
import { SessionIds } from '../../core/session/session-ids.js'
import { type Disk, inFolder } from './disk.js'
import { adviceFor, reasonOf, StorageError } from './errors.js'
import { removeDraft, replaceFile } from './replace-file.js'
import { decodeText } from '../../base/text/decode-text.js'

export const sessionIdsName = 'sessionIds'
/** The minimum distance of two starts' base times, in milliseconds. Each millisecond leaves room for 65,536 ids. */
const apart = 1000
/** The number of ids after a start's first one that no later start uses. */
export const idsPerStart = BigInt(apart) << 16n

/** Stores this start's base time durably, and returns its id generator. `now` is in milliseconds. Throws a StorageError. */
export async function startSessionIds(
  disk: Disk,
  folder: string,
  sid: number,
  now: number,
): Promise<SessionIds> {
  removeDraft(disk, folder, sessionIdsName)
  const from = Math.max(Math.floor(now), earlierStart(disk, folder) + apart)
  try {
    await replaceFile(disk, folder, sessionIdsName, String(from))
  } catch (error) {
    const why = `can't write it (${reasonOf(error)})`
    throw new StorageError(inFolder(folder, sessionIdsName), why, adviceFor(error))
  }
  return new SessionIds(sid, from)
}

function earlierStart(disk: Disk, folder: string): number {
  if (!disk.list(folder).includes(sessionIdsName)) return -apart
  const file = inFolder(folder, sessionIdsName)
  const text = decodeText(disk.read(file))
  if (/^\s*\d{1,15}\s*$/.test(text)) return Number(text)
  const why = `expected milliseconds since 1970, found ${JSON.stringify(text.slice(0, 40))}`
  throw new StorageError(file, why, 'Restore it from a backup, or delete it if the clock was never set back')
}
