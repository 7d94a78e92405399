/** Runs stock clients against a server of ours: a program, its input, what it printed. */
import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import type { ExecutionContext } from 'ava'
import { service } from '../../spec/service/standard-service.js'
import { startServer, type StartOptions } from '../../src/server/io/server.js'
import type { RunningServer } from '../../src/server/server.js'
import { validateTrace } from '../../src/compare/traces/validate-trace.js'
import { lineTracer } from '../../src/server/trace/trace-codec.js'
import { explain } from '../../src/compare/traces/format-rejection.js'
import {
  curatorJars,
  isCuratorInstalled,
  python as pinnedPython,
} from '../../tools/install/client-libraries.js'
import { temporaryFolder } from '../support/folders.js'
import { findProgram } from '../support/find-program.js'

/** Options that halve the time of a Java program that runs briefly. */
const briefJava = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'] as const

/** A program's result. */
interface Outcome {
  readonly code: number | null
  /** Standard output and standard error, mixed. */
  readonly output: string
}

/** Runs a program to its end; `input` is written line by line, a number in it is a pause in milliseconds. */
export function run(
  command: string,
  args: readonly string[],
  input: readonly (string | number)[] = [],
): Promise<Outcome> {
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, { env: { ...process.env, JVMFLAGS: briefJava.join(' ') } })
    let output = ''
    child.stdout.on('data', (bytes: Buffer) => (output += bytes.toString()))
    child.stderr.on('data', (bytes: Buffer) => (output += bytes.toString()))
    child.on('error', reject)
    child.on('close', (code) => resolve({ code, output }))
    child.stdin.on('error', () => {}) // a program may end before it has read everything
    void (async () => {
      for (const part of input) {
        if (typeof part === 'number') await new Promise((wake) => setTimeout(wake, part))
        else child.stdin.write(`${part}\n`)
      }
      child.stdin.end()
    })()
  })
}

/** A server with a trace. */
type TracedServer = RunningServer & { readonly trace: readonly string[] }

/**
 * A server for one test, on a free port and in a temporary folder, which is removed after the test. {@link assertAllowed} checks its trace.
 */
export async function serverFor(
  t: ExecutionContext,
  options: Partial<StartOptions> = {},
): Promise<TracedServer> {
  const dataDir = temporaryFolder(t)
  const trace: string[] = []
  const tracer = lineTracer('standalone', (line) => trace.push(line))
  const server = await startServer({ port: 0, dataDir, tracer, ...options })
  t.teardown(() => server.stop())
  return Object.assign(server, { trace })
}

/** Stops a server and replays its trace on the spec, which must allow every event. */
export async function assertAllowed(t: ExecutionContext, server: TracedServer): Promise<void> {
  await server.stop()
  const { rejection } = await validateTrace(service, server.trace)
  t.is(rejection, undefined, rejection === undefined ? '' : explain(rejection))
}

/** The path of the Python with kazoo, if it is installed. */
export const python = [pinnedPython].find((path) => existsSync(path))

/** The command that runs a Java source file with Curator, if that is installed. */
export const curatorCommand =
  isCuratorInstalled && existsSync(findProgram('javac'))
    ? ([findProgram('java'), ...briefJava, '-cp', curatorJars.join(':')] as const)
    : undefined

/** Apache's Java command line, if it is installed. */
export const zkCli = ['/usr/share/zookeeper/bin/zkCli.sh'].find((path) => existsSync(path))

/** The C client's command line, if it is installed. */
export const cliMt = ['/usr/lib/zookeeper/bin/cli_mt', '/usr/bin/cli_mt'].find((path) => existsSync(path))
