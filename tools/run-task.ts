/** Runs a task or a generator by its name, after building what it needs. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { buildSteps } from './build/build-steps.js'
import { changedPaths, type Digests, digestSources } from './build/source-digests.js'
import { root } from './checkout.js'
import { fromSources, generators, type Task, tasks } from './tasks.js'

type Tasks = Readonly<Record<string, Task>>

/** @returns the exit code */
export function runTask([name, ...args]: readonly string[], sources: Digests): Promise<number> {
  return name === 'generate' ? generate(args, sources) : runNamed(tasks, name, args, sources)
}

async function generate([name, ...args]: readonly string[], sources: Digests): Promise<number> {
  if (name !== undefined) return runNamed(generators, name, args, sources)
  const failed: string[] = []
  for (const [each, task] of Object.entries(fromSources)) {
    console.log(`== ${each}: ${task.about}`)
    if ((await run(task, [], sources)) !== 0) failed.push(each)
  }
  const renewed = changedPaths(sources, digestSources(root, sources))
  console.log(renewed.length === 0 ? '\nNo file has changed.' : ['\nChanged:', ...renewed].join('\n  '))
  if (failed.length === 0) return 0
  console.error(`Failed: ${failed.join(', ')}`)
  return 1
}

async function runNamed(
  known: Tasks,
  name = '--help',
  args: readonly string[],
  sources: Digests,
): Promise<number> {
  if (Object.hasOwn(known, name)) return run(known[name]!, args, sources)
  const list = Object.entries(known)
    .map(([each, { about }]) => `  ${each.padEnd(17)}${about}`)
    .join('\n')
  if (name === '--help') console.log(list)
  else console.error(`"${name}" is unknown; name one of these:\n${list}`)
  return name === '--help' ? 0 : 2
}

async function run(
  { needs = [], command }: Task,
  args: readonly string[],
  sources: Digests,
): Promise<number> {
  buildSteps(needs, sources)
  if (command === undefined) return 0
  const child = spawn(process.execPath, [...command, ...args], { cwd: root, stdio: 'inherit' })
  // A terminal sends SIGINT to the child too, but SIGTERM comes to this process alone.
  const stop = (): never => {
    child.kill()
    process.exit(143)
  }
  process.once('SIGTERM', stop)
  const [code] = (await once(child, 'close')) as [number | null]
  process.off('SIGTERM', stop)
  return code ?? 1
}
