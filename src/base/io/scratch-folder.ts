/** Temporary folders. They are deleted explicitly, at the end of the process, or by a signal. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const liveFolders = new Set<ScratchFolder>()
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

export class ScratchFolder {
  readonly path: string

  /**
   * @param purpose a word of its name
   * @param handlesSignals false within somebody else's program, because any listener changes how a signal ends the process
   */
  constructor(
    purpose: string,
    readonly handlesSignals = true,
  ) {
    this.path = mkdtempSync(join(tmpdir(), `zoospec-${purpose}-`))
    liveFolders.add(this)
    updateListeners()
  }

  remove(): void {
    liveFolders.delete(this)
    updateListeners()
    rmSync(this.path, { recursive: true, force: true })
  }
}

let [watchesExit, watchesSignals] = [false, false]

/** All folders share one listener for the exit and for each signal, which is registered only while a folder needs it. */
function updateListeners(): void {
  const needsExit = liveFolders.size > 0
  const needsSignals = [...liveFolders].some((folder) => folder.handlesSignals)
  if (needsExit !== watchesExit) process[needsExit ? 'on' : 'off']('exit', removeAll)
  if (needsSignals !== watchesSignals)
    for (const signal of signals) process[needsSignals ? 'on' : 'off'](signal, removeAndEnd)
  ;[watchesExit, watchesSignals] = [needsExit, needsSignals]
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
