/** Temporary folders. They are deleted explicitly, at the end of the process or by a signal; only `kill -9` leaves them. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const liveFolders = new Set<ScratchFolder>()
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

export class ScratchFolder {
  readonly path: string

  /** @param purpose a word of its name */
  constructor(purpose: string) {
    this.path = mkdtempSync(join(tmpdir(), `zoospec-${purpose}-`))
    if (liveFolders.size === 0) watchProcess('on')
    liveFolders.add(this)
  }

  remove(): void {
    if (liveFolders.delete(this) && liveFolders.size === 0) watchProcess('off')
    rmSync(this.path, { recursive: true, force: true })
  }
}

/** All folders share one listener for the exit and for each signal. The last folder's removal unregisters them. */
function watchProcess(change: 'on' | 'off'): void {
  process[change]('exit', removeAll)
  for (const signal of signals) process[change](signal, removeAndEnd)
}

function removeAll(): void {
  for (const folder of liveFolders) {
    try {
      folder.remove()
    } catch {
      // Windows may refuse while a server has its log open. That must not change how the process ends.
    }
  }
}

function removeAndEnd(signal: NodeJS.Signals): void {
  // Other listeners decide whether the process ends.
  if (process.listenerCount(signal) > 1) return
  removeAll()
  // Windows reports a closed console as SIGHUP, but can't send that signal.
  process.kill(process.pid, process.platform === 'win32' ? 'SIGTERM' : signal)
}
