/** Runs ava once, on tests that are built, and passes on its results. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'
import { root } from '../checkout.js'
import { type FileTime, parseFileTimes } from './file-times.js'
import { ownProcess, shareProcesses } from './shared-processes.js'
import { AvaOutput, type TestResult } from './ava-output.js'
import type { TestFile } from './test-files.js'

export interface AvaRun {
  /** Beside those that `args` name. */
  readonly files: readonly TestFile[]
  readonly sharesProcesses: boolean
  readonly args: readonly string[]
  readonly env: NodeJS.ProcessEnv
  readonly signal?: AbortSignal
}

export interface AvaResult {
  /** ava's exit code; null after a signal. */
  readonly code: number | null
  readonly times: readonly FileTime[]
}

/** An argument for ava that loads source maps only for stacks. */
export const lazyMaps = `--node-arguments=--import=${pathToFileURL(resolve(root, 'dist/test/support/lazy-maps.js')).href}`

// By default, these signals end the process without its `exit` event.
process.once('SIGINT', () => process.exit(130)).once('SIGTERM', () => process.exit(143))

export async function runAva(
  { files, sharesProcesses, args, env, signal }: AvaRun,
  onResult: (result: TestResult) => void,
): Promise<AvaResult> {
  // ava runs only modules inside the project.
  const folder = mkdtempSync('dist/run-')
  const times = resolve(folder, 'times')
  const processes = sharesProcesses ? shareProcesses(files, folder) : files.map(ownProcess)
  const modules = processes.map(({ module }) => module)
  const ava = spawn(process.execPath, ['node_modules/ava/entrypoints/cli.js', ...modules, ...args], {
    env: {
      ...process.env,
      // Each module is compiled once for all processes.
      NODE_COMPILE_CACHE: resolve(folder, 'compiled'),
      ...env,
      ZOOSPEC_BUILT: '1',
      ZOOSPEC_TEST_TIMES: times,
      ZOOSPEC_TEST_COMPUTING: modules.filter((_, at) => processes[at]!.computes).join(),
    },
    stdio: ['inherit', 'pipe', 'inherit'],
  })
  // At this signal, ava ends its processes.
  const stop = (): boolean => ava.kill('SIGINT')
  const cleanUp = (): void => {
    stop()
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 })
  }
  signal?.addEventListener('abort', stop)
  process.once('exit', cleanUp)
  const ended = once(ava, 'close') as Promise<[number | null]>
  const results = new AvaOutput(onResult)
  for await (const line of createInterface({ input: ava.stdout })) results.line(line)
  const [code] = await ended
  const text = existsSync(times) ? readFileSync(times, 'utf8') : ''
  process.off('exit', cleanUp)
  cleanUp()
  return { code, times: parseFileTimes(text) }
}
