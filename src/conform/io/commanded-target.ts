/** Lets `zoospec conform` kill and restart servers that it didn't launch, by running shell commands that the user provides. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/**
 * Shell commands, which must start the server in the background and return. `{server}` is the server's number, from 1, in the order of the
 * addresses; `{host}` and `{port}` are its address.
 */
interface TargetCommands {
  readonly kill: string
  readonly start: string
  readonly pause?: string
  readonly resume?: string
}

const places = /\{(server|host|port)\}/g

/** Whether a command depends on the server. */
export const namesServer = (command: string): boolean => command.search(places) !== -1

/** The server control for the conformance suite. */
export function commandedTarget(
  { kill, start, pause, resume }: TargetCommands,
  addresses: readonly { readonly host: string; readonly port: number }[],
) {
  const by = (command: string) => (server: number) => {
    const values = { server, ...addresses[server - 1]! }
    return run(command.replace(places, (_, name: keyof typeof values) => String(values[name])))
  }
  return {
    kill: by(kill),
    start: by(start),
    ...(pause === undefined || resume === undefined ? {} : { pause: by(pause), resume: by(resume) }),
  }
}

/** Rejects with the command's output if it fails. The output goes to a file, because a background process may keep it open. */
async function run(command: string): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'zoospec-command-'))
  const file = join(folder, 'stderr')
  const stderr = openSync(file, 'w')
  try {
    const child = spawn('sh', ['-c', command], { stdio: ['ignore', 'ignore', stderr] })
    const [code, signal] = (await once(child, 'exit')) as [number | null, string | null]
    if (code !== 0)
      throw new Error(`"${command}" ended with ${signal ?? code}: ${readFileSync(file, 'utf8').trim()}`)
  } finally {
    closeSync(stderr)
    rmSync(folder, { recursive: true, force: true })
  }
}
