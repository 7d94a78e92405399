/** The start of npm's scripts: compiles what has changed, then runs a task of `tasks.ts`. */
import { dirname } from 'node:path'
import { compileChanged, exitForBuild } from './build/compile-changed.js'

try {
  const sources = compileChanged(dirname(import.meta.dirname))
  const { runTask } = await import('../dist/tools/run-task.js')
  process.exitCode = await runTask(process.argv.slice(2), sources)
} catch (error) {
  exitForBuild(error)
}
