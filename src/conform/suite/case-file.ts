/**
 * Parses files of conformance cases. A case is a heading, `# RULE-1, RULE-2: what it tests`, and lines of `src/compare/scenario/scenario-command.ts`:
 *
 *     # TREE-34: a delete of another version fails
 *     source: link to the bug report, if there is one
 *     a: create /x
 *     a: delete /x version=7
 *       getData /x
 *
 * - A client connects when it is first named. An indented line is sent right after the one above it, without waiting for the reply, on the
 *   same connection or on that of the client that it names.
 * - Paths are below the case's own znode, except `/zookeeper/...` and those that begin with `@/`, which are paths of the whole target.
 * - `since` and `seen` count from the last zxid that a client of the case has received: `since=-1` is before the last write.
 * - `a: connect server=2` connects to another server than the default, `server=1`; with `session=b`, that session moves there. The case is
 *   run once with each server of an ensemble as the first.
 * - `a: connect server=leader`, `follower` or `observer` chooses the server by its answer to `srvr`. `leader: kill` stops the leader, and
 *   `learners: kill` that follower and that observer.
 * - A line with `{1..200}` is repeated with each of these numbers, without waiting. It connects, sends a request, or awaits an expiry.
 * - `server: kill|start|pause|resume` controls the first server, `server 2: kill` the second, `servers: kill` all. Such a case runs alone, on
 *   a target that the suite may stop. After a kill, and in an ensemble after a pause or its end, every client reconnects with its session
 *   to a running server. The case goes on when the running servers serve.
 *   Without a quorum, `a: connect` tries for 3 seconds and must not get a session.
 * - `frame=max` pads a write's data until its frame has the length of `jute.maxbuffer`; `frame=max-1` is one byte shorter.
 * - `wait 3000` waits that many milliseconds, while clients ping.
 * - `expire a` waits until the session of `a` has expired; `expire a: auth digest ann:secret` does so while `a` sends only that request.
 * - `survey /x` compares the data and the Stat of `/x` and of all znodes below it, on every server.
 * - `snapshot` waits until every server has a snapshot of all writes so far. `begin log` adds a last log with only its header to each server,
 *   as a crash can leave it, and `begin empty log` one without a byte. The servers must be down.
 * - `reap /x` waits until the target has deleted `/x` by itself, and no sooner than a time to live allows. `a: refill /x` repeatedly creates
 *   and deletes a child of the container `/x` while the target looks for empty containers; the Stat of `/x` is undefined afterwards.
 * - `a: replace below /x` empties many containers below `/x`, and replaces them by persistent znodes while the target reaps them. Those
 *   must stay. The Stat and the children of `/x` are undefined afterwards.
 * - `a: race b /x` sets the data of `/x` many times without waiting. After each reply, `b` must find that write by `sync` and `exists`. The
 *   data and the Stat of `/x` are undefined afterwards.
 * - `keep exists /x | getData /x` opens a session for each request, and sends only that request for longer than the session's timeout. The
 *   sessions must survive. Znodes that these requests write are undefined afterwards.
 * - `kinds: create2 | multi create` below the heading repeats the case for each kind, which replaces `KIND` in the heading and the commands.
 * - `ignoring details` below the heading accepts wrong details, such as a Stat's field or the error of a refusal, which other cases test.
 * - `destructive` or `destructive: why` below the heading marks a case that may stop a target or damage its data.
 */
import { hasInvalidBytes, invalidBytes } from '../../base/text/decode-text.js'
import { CommandError, parseCommand, parseRequest } from '../../compare/scenario/scenario-command.js'
import type { Case, CaseCommand, Step } from './case.js'
import { roles, serverActions } from './target/target.js'

/** An unreadable file of cases, with the line and the reason. */
export class CaseFileError extends Error {
  override readonly name = 'CaseFileError'
  constructor(file: string, line: number, why: string) {
    super(`${file}:${line}: ${why}`)
  }
}

const heading = /^# +([A-Z]+-\d+(?:, +[A-Z]+-\d+)*) *: (.+)$/

interface Draft {
  readonly name: string
  readonly rules: readonly string[]
  source: string | undefined
  destructive: string | undefined
  ignoresDetails?: true
  readonly steps: { commands: Step['commands'][number][]; text: string[]; readonly line: number }[]
}

/** The heading of a program without one. */
const unnamed = 'SERVICE-12: your own program'

/**
 * Parses a case of the user, which needs no heading, or one copied from a report, with `>` before requests and `<` before outputs. Throws
 * {@link CaseFileError}.
 */
export function parseProgram(text: string, file: string): readonly Case[] {
  const lines = text.split('\n').map((line) => (/^\s*</.test(line) ? '' : line.replace(/^\s*>\p{Zs}?/u, '')))
  return parseCases(lines.join('\n'), file, `# ${unnamed}`)
}

/**
 * Parses a case file. A case has only the clients' commands, since the spec computes the expected replies.
 * @param file the file's name, for errors and reports
 * @param before the heading of commands before the first heading
 * @throws CaseFileError with the file and line of an invalid heading or command
 * @example
 * ```js
 * import { parseCases } from 'zoospec/conform'
 *
 * const text = `# TREE-38: a name is taken for all clients
 * a: create /x
 * b: create /x`
 * const [own] = parseCases(text, 'own-cases.txt')
 * console.log(own.rules, own.steps.length) // [ 'TREE-38' ] 2
 * ```
 */
export function parseCases(text: string, file: string, before?: string): readonly Case[] {
  const drafts: Draft[] = []
  const lines = text.split('\n')
  for (const [at, written] of withEachKind(lines)) {
    const line = written.trimEnd()
    const fail = (why: string): never => {
      throw new CaseFileError(file, at + 1, why)
    }
    if (line.trim() === '' || line.startsWith('//')) continue
    if (hasInvalidBytes(line)) fail(invalidBytes)
    if (line.startsWith('#')) {
      drafts.push(draftOf(line) ?? fail('expected a heading such as "# RULE-1, RULE-2: what it tests"'))
      continue
    }
    if (drafts.length === 0 && before !== undefined) drafts.push(draftOf(before)!)
    const draft = drafts.at(-1) ?? fail('a command before the first heading')
    if (line.startsWith('kinds: ')) fail('"kinds:" must directly follow a heading that contains KIND')
    if (line.startsWith('source: ')) draft.source = line.slice('source: '.length)
    else if (line === 'ignoring details') draft.ignoresDetails = true
    else if (/^destructive(: |$)/.test(line)) draft.destructive = line.slice('destructive: '.length)
    else if (/^\s/.test(line)) {
      const step = draft.steps.at(-1)
      const last = step?.commands.at(-1)
      if (step === undefined || last?.type !== 'request')
        return fail('an indented line must follow a request')
      const text = line.trim()
      const next = commands(/^[\w{.}]+:/.test(text) ? text : `${last.client}: ${text}`, fail)
      if (next[0]!.type !== 'request') return fail('an indented line must be a request')
      step.commands.push(...next)
      step.text.push(`  ${text}`)
    } else draft.steps.push({ commands: commands(line, fail), text: [line], line: at + 1 })
  }
  return drafts.map((draft) => ({ kind: 'steps', ...draft, file }))
}

/** The lines with their indexes. The lines of a case with kinds come once for each kind. */
function withEachKind(lines: readonly string[]): readonly (readonly [number, string])[] {
  const blocks: [number, string][][] = [[]]
  for (const [at, line] of lines.entries()) {
    if (line.startsWith('#')) blocks.push([])
    blocks.at(-1)!.push([at, line])
  }
  return blocks.flatMap((block) => {
    const [first, kinds, ...rest] = block
    const isRepeated = first?.[1].includes('KIND') === true && kinds?.[1].startsWith('kinds: ') === true
    if (!isRepeated) return block
    return alternatives(kinds[1].slice('kinds: '.length)).flatMap((kind) =>
      [first, ...rest].map(([at, line]) => [at, line.replaceAll('KIND', () => kind)] as const),
    )
  })
}

const alternatives = (text: string): readonly string[] => text.split('|').map((each) => each.trim())

function draftOf(line: string): Draft | undefined {
  const [, ids, says] = heading.exec(line.replaceAll(/\s/g, ' ')) ?? []
  if (ids === undefined || says === undefined) return undefined
  const rules = ids.split(/, +/)
  return { name: `${rules.join(', ')}: ${says}`, rules, source: undefined, destructive: undefined, steps: [] }
}

const maxRepetitions = 10_000

/** The commands of one line: one for each number of its range. */
function commands(line: string, fail: (why: string) => never): CaseCommand[] {
  const [range, last] = /\{1\.\.([1-9]\d*)\}/.exec(line) ?? []
  if (range === undefined) return [command(line, fail)]
  if (Number(last) > maxRepetitions)
    return fail(`${range} is too long; expected ${maxRepetitions} numbers at most`)
  const all = Array.from({ length: Number(last) }, (_, at) =>
    command(line.replaceAll(range, String(at + 1)), fail),
  )
  return ['request', 'connect', 'expire'].includes(all[0]!.type)
    ? all
    : fail(`${range} can repeat only a request, connect or expire`)
}

function command(line: string, fail: (why: string) => never): CaseCommand {
  const [, silent, repeated] = /^expire (\w+)(:.+)?$/.exec(line) ?? []
  if (silent !== undefined) {
    const asked = repeated === undefined ? undefined : command(silent + repeated, fail)
    if (asked !== undefined && asked.type !== 'request')
      return fail('an expiring client may only send requests')
    return { type: 'expire', client: silent, ...(asked && { asking: asked.request }) }
  }
  const [, verb, path] = /^(reap|survey) (\/\S*)$/.exec(line) ?? []
  if (path !== undefined) return { type: verb === 'reap' ? 'reaping' : 'surveying', path }
  if (line === 'snapshot') return { type: 'snapshotting' }
  if (/^begin (empty )?log$/.test(line)) return { type: 'beginningLog', hasHeader: line === 'begin log' }
  const [, writer, reader, raced] = /^(\w+): race (\w+) (\/\S+)$/.exec(line) ?? []
  if (writer !== undefined) return { type: 'racing', client: writer, reader: reader!, path: raced! }
  const [, slow, large] = /^(\w+): slowly read (\/\S+)$/.exec(line) ?? []
  if (slow !== undefined) return { type: 'readingSlowly', client: slow, path: large! }
  const [, filling, container] = /^(\w+): refill (\/\S+)$/.exec(line) ?? []
  if (filling !== undefined && container !== undefined)
    return { type: 'refilling', client: filling, path: container }
  const [, replacing, parent] = /^(\w+): replace below (\/\S+)$/.exec(line) ?? []
  if (replacing !== undefined) return { type: 'replacing', client: replacing, path: parent! }
  const kill = { type: 'server', action: 'kill', server: undefined } as const
  if (line === 'leader: kill') return { ...kill, roles: ['leader'] }
  if (line === 'learners: kill') return { ...kill, roles: ['follower', 'observer'] }
  const [, which, action] = /^(server(?: [1-9])?|servers): (.*)$/.exec(line) ?? []
  if (action !== undefined) {
    const known = serverActions.find((each) => each === action)
    if (known === undefined)
      return fail(`unknown server action "${line}"; expected ${serverActions.join(', ')}`)
    const server = which === 'servers' ? undefined : Number(which!.slice('server '.length) || 1)
    return { type: 'server', action: known, server }
  }
  const [, server] = /^\w+: connect .*\bserver=(\S+)/.exec(line) ?? []
  const role = roles.find((each) => each === server)
  if (server !== undefined && role === undefined && !/^[1-9]$/.test(server))
    return fail(`server=${server}; expected 1 to 9, ${roles.join(', ')}`)
  try {
    if (line.startsWith('keep '))
      return { type: 'keeping', requests: alternatives(line.slice('keep '.length)).map(parseRequest) }
    const read = parseCommand(line)
    const [, frame] = / frame=([^\s;]*)/.exec(line) ?? []
    if (read.type === 'request' && frame !== undefined)
      return /^max(-\d+)?$/.test(frame)
        ? { ...read, belowLimit: Number(frame.slice('max-'.length)) }
        : fail(`frame=${frame}; expected max or max-N`)
    if (read.type !== 'connect' || server === undefined) return read
    return role === undefined ? { ...read, server: Number(server) } : { ...read, role }
  } catch (error) {
    if (error instanceof CommandError) return fail(error.message)
    throw error
  }
}
