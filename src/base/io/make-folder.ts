/** Creates folders. Node's own `recursive: true` never ends where nothing can be created, as in `/proc`. */
import { mkdirSync, statSync } from 'node:fs'
import { dirname } from 'node:path'

/** Creates a folder and those above it, where they are missing. Throws the system's error if that fails. */
export function makeFolder(folder: string, onMade?: (folder: string) => void): void {
  if (isFolder(folder)) return
  const above = dirname(folder)
  if (above !== folder) makeFolder(above, onMade)
  try {
    mkdirSync(folder)
  } catch (error) {
    // Another process may have created it meanwhile.
    if (!isFolder(folder)) throw error
    return
  }
  onMade?.(folder)
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory()
  } catch {
    return false
  }
}
