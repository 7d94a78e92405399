/** Runs a shell command in its own process group, so that signals reach its children too. The group is killed when this process exits. */
import { type ChildProcessByStdio, spawn } from 'node:child_process'
import type { Readable, Writable } from 'node:stream'

/**
 * SIGTERM goes to the whole group, but only the command reacts, and the shell waits for it. The second subshell kills the group when this
 * process has ended, which closes the pipe between them: descriptor 3. A shell gives a background command no input, so 4 carries it.
 */
const script = `trap : TERM
exec 4<&0
( eval "$COMMAND" ) <&4 3<&- 4<&- & command=$!
exec 4<&- </dev/null
( trap '' TERM; cat <&3 >/dev/null; kill -9 0 ) &
wait $command; code=$?
while kill -0 $command 2>/dev/null; do wait $command; code=$?; done
exit $code`

interface GroupOptions {
  readonly folder?: string
  /** Without it, the command's standard input is empty. */
  readonly hasInput?: boolean
  /** They are added to the environment. */
  readonly variables?: Readonly<Record<string, string>>
}

export function startGroup(
  command: string,
  { folder, hasInput = false, variables }: GroupOptions = {},
): ChildProcessByStdio<Writable | null, Readable, Readable> {
  return spawn('sh', ['-c', script], {
    cwd: folder,
    detached: true,
    stdio: [hasInput ? 'pipe' : 'ignore', 'pipe', 'pipe', 'pipe'],
    env: { ...process.env, ...variables, COMMAND: command },
  }) as ChildProcessByStdio<Writable | null, Readable, Readable>
}

export function signalGroup({ pid }: { readonly pid?: number | undefined }, signal: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(-pid, signal)
  } catch {
    // All of it has ended.
  }
}
