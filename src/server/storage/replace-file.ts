/** Replaces a small file atomically. */
import { fsynced, inBackground } from './background-disk.js'
import { type Disk, inFolder } from './disk.js'

/** The suffix of a file until it is complete. */
const draftSuffix = '.tmp'

/** Resolves when it is durable. Rejects with the disk's error. */
export async function replaceFile(disk: Disk, folder: string, name: string, text: string): Promise<void> {
  const finish = await prepareFile(disk, folder, name, text)
  await finish()
}

/** Blocks until it is durable. Throws the disk's error. @param prepare gets the draft's path while the draft is empty */
export function replaceFileSync(
  disk: Disk,
  folder: string,
  name: string,
  text: string,
  prepare?: (draft: string) => void,
): void {
  const path = inFolder(folder, name)
  const draft = disk.create(path + draftSuffix)
  try {
    try {
      prepare?.(path + draftSuffix)
      draft.append(Buffer.from(text))
    } finally {
      draft.close()
    }
    disk.fsyncFile(path + draftSuffix)
    disk.rename(path + draftSuffix, path)
  } catch (error) {
    removeDraft(disk, folder, name)
    throw error
  }
  disk.fsyncFolder(folder)
}

/** Writes the draft of a file, durably. @returns replaces the file by it */
export async function prepareFile(
  disk: Disk,
  folder: string,
  name: string,
  text: string,
): Promise<() => Promise<void>> {
  const path = inFolder(folder, name)
  const background = inBackground(disk)
  const draft = background.create(path + draftSuffix)
  try {
    draft.append(Buffer.from(text))
    await fsynced(draft)
  } finally {
    await draft.close()
  }
  return async () => {
    await background.rename(path + draftSuffix, path)
    await background.fsyncFolder(folder)
  }
}

/** Removes the draft that a crash has left. */
export function removeDraft(disk: Disk, folder: string, name: string): void {
  disk.remove(inFolder(folder, name + draftSuffix))
}
