/** Replaces a file durably: a crash leaves the old one or the new one. */
import { chmodSync, rmSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { FileDisk } from './file-disk.js'

const disk = new FileDisk()

export function writeWhole(path: string, text: string): void {
  const half = `${path}.tmp`
  try {
    const file = disk.create(half)
    try {
      // The old file may have passwords, and be readable for this server alone.
      const old = statSync(path, { throwIfNoEntry: false })
      if (old !== undefined) chmodSync(half, old.mode)
      file.append(Buffer.from(text))
    } finally {
      file.close()
    }
    disk.syncFile(half)
    disk.rename(half, path)
  } catch (error) {
    removeHalf(half)
    throw error
  }
  disk.syncFolder(dirname(path))
}

function removeHalf(half: string): void {
  try {
    rmSync(half, { force: true })
  } catch {
    // The first error says why.
  }
}
