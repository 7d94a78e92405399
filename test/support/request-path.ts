/** Measures which files a request passes: those whose functions ran, and those on the call path to the log, the tree, the watches and the reply. */
import { Session, type Profiler } from 'node:inspector'
import { Socket } from 'node:net'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { LogWriter } from '../../src/server/storage/log/log-writer.js'
import { DataTree } from '../../src/core/tree/data-tree.js'
import { Preparer } from '../../src/core/tree/prepare.js'
import { WatchTable } from '../../src/core/watcher/watchers-by-path.js'
import { JuteWriter } from '../../src/core/wire/index.js'
import { withSlashes } from './with-slashes.js'

export interface RequestPath {
  /** The names of the functions that ran, by source file. */
  readonly ran: ReadonlyMap<string, readonly string[]>
  /** The files that called each other down to a milestone, from the outside in. A file called twice in a row is listed once. */
  readonly calls: readonly (readonly string[])[]
}

/** What a write leads to, each with its file. */
const milestones: readonly (readonly [object, string, string?])[] = [
  [Preparer.prototype, 'prepare', 'src/core/tree/prepare.ts'],
  [LogWriter.prototype, 'append', 'src/server/storage/log/log-writer.ts'],
  [DataTree.prototype, 'apply', 'src/core/tree/data-tree.ts'],
  [WatchTable.prototype, 'fireOneShot', 'src/core/watcher/watchers-by-path.ts'],
  [JuteWriter.prototype, 'beginFrame', 'src/core/wire/jute-writer.ts'],
  [Socket.prototype, 'write'],
]

/**
 * Sends requests one by one, and keeps what all of them have in common: other things also happen meanwhile.
 * @param send resolves with the reply
 */
export async function pathOf(
  requests: number,
  send: (request: number) => Promise<unknown>,
): Promise<RequestPath> {
  const session = new Session()
  session.connect()
  session.post('Profiler.enable')
  session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false })
  const seen: RequestPath[] = []
  for (let request = 0; request < requests; request++) {
    const { calls, restore } = watchCalls()
    functionsRun(session)
    await send(request)
    seen.push({ ran: functionsRun(session), calls: [...calls.values()] })
    restore()
  }
  session.disconnect()
  return seen.reduce(common)
}

function common(one: RequestPath, other: RequestPath): RequestPath {
  const ran = [...one.ran].flatMap(([file, names]) => {
    const shared = names.filter((name) => other.ran.get(file)?.includes(name))
    return shared.length === 0 ? [] : [[file, shared] as const]
  })
  const others = new Set(other.calls.map(String))
  return { ran: new Map(ran), calls: one.calls.filter((call) => others.has(String(call))) }
}

/** The functions since the last call. The answer comes at once: the session is this thread's own. */
function functionsRun(session: Session): ReadonlyMap<string, readonly string[]> {
  let scripts: readonly Profiler.ScriptCoverage[] = []
  session.post('Profiler.takePreciseCoverage', (_, answer) => (scripts = answer.result))
  return new Map(
    scripts.flatMap(({ url, functions }) => {
      const file = sourceIn(url.startsWith('file:') ? fileURLToPath(url) : url)
      const names = functions
        .filter(({ ranges }) => ranges[0]!.count > 0)
        .map(({ functionName }) => functionName.replace(/^get /, ''))
      return file === undefined || names.length === 0 ? [] : [[file, names] as const]
    }),
  )
}

/** What begins here, such as a ping, belongs to no request. */
const timers = 'src/server/server-timers.ts'

/** Records the call path to each milestone until `restore`. */
function watchCalls(): { readonly calls: ReadonlyMap<string, readonly string[]>; restore(): void } {
  const calls = new Map<string, readonly string[]>()
  const { stackTraceLimit } = Error
  Error.stackTraceLimit = 100
  const originals = milestones.map(([owner, name, milestone]) => {
    const methods = owner as Record<string, (...given: unknown[]) => unknown>
    const original = methods[name]
    if (original === undefined) throw new Error(`${milestone} has no method ${name}`)
    methods[name] = function (...given) {
      const files = new Error().stack!.split('\n').flatMap((line) => sourceIn(line) ?? [])
      const all =
        files.length === 0 || milestone === undefined ? files.reverse() : [...files.reverse(), milestone]
      const call = all.filter((file, at) => file !== all[at - 1])
      if (call.length > 0 && call[0] !== timers) calls.set(String(call), call)
      return original.apply(this, given)
    }
    return () => (methods[name] = original)
  })
  return {
    calls,
    restore: () => {
      Error.stackTraceLimit = stackTraceLimit
      for (const restore of originals) restore()
    },
  }
}

const source = new RegExp(
  `${withSlashes(join(import.meta.dirname, '..', '..', '..'))}/(?:dist/)?((?:src|spec)/[^:?]+)\\.[jt]s`,
)

/** The source file that a URL or a line of a stack names. ava maps stacks to the sources. */
function sourceIn(text: string): string | undefined {
  const file = source.exec(withSlashes(text))?.[1]
  return file === undefined ? undefined : `${file}.ts`
}
