/** ava takes longer to start than many a test file to run. So `npm run watch` starts it early, and names the file after a save. */
import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { type AvaResult, runAva } from './run-ava.js'
import type { TestResult } from './ava-output.js'
import { compiledPath } from './test-files.js'

export interface Standby {
  /** Runs one file, once. */
  run(path: string, onResult: (result: TestResult) => void): Promise<AvaResult>
  stop(): void
}

/** A standby has loaded helpers and packages, so it is stale after such a file is saved. */
export const outdatesStandby = (path: string): boolean => /^(test\/support\/|tools\/|[^/]*\.json$)/.test(path)

export async function startStandby(env: NodeJS.ProcessEnv): Promise<Standby> {
  const server = createServer((socket) => socket.on('error', () => {})).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const connected = once(server, 'connection') as Promise<[Socket]>
  const stopping = new AbortController()
  const early: TestResult[] = []
  let report = (result: TestResult): unknown => early.push(result)
  const run = {
    files: [],
    sharesProcesses: false,
    args: ['dist/test/support/await-file.js', '--timeout=20d'],
    env: { ...env, ZOOSPEC_STANDBY_PORT: String((server.address() as AddressInfo).port) },
    signal: stopping.signal,
  }
  const ended = runAva(run, (result) => report(result)).finally(() => server.close())
  return {
    run(path, onResult) {
      for (const result of early) onResult(result)
      report = onResult
      void connected.then(([socket]) => socket.end(compiledPath(path)))
      return ended
    },
    stop: () => stopping.abort(),
  }
}
