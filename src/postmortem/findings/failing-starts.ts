/**
 * Checks of `postmortem.ts` that predict from a server's files that it can't start (BROADCAST-80), or can't join its leader
 * (BROADCAST-85).
 *
 * A `Trace` is the kind and details of a finding. `fault` builds a certain finding, and `finding` a suspicion. A "fatal line" is
 * an error in the server's text log. `history.head` is the ensemble's newest zxid, and `last` that of one server.
 */
import { decodeText } from '../../base/text/decode-text.js'
import { epochOf } from '../../core/tree/zxid.js'
import { inFolder } from '../../server/storage/disk.js'
import { logsAfter, sorted } from '../../server/storage/names.js'
import type { Evidence } from '../evidence.js'
import { lastTimeOf, type ServerScan } from '../files/scan-server.js'
import { logsAmong, unpackedName } from '../files/server-files.js'
import { differentLists, isStandalone, portsIn, settingIn, sidsIn, votersIn } from '../members.js'
import { groupBy } from '../group-by.js'
import { type FatalLine, findFatalLines } from '../server-logs/fatal-lines.js'
import { namesOf } from '../server-names.js'
import { fault, type Finding, finding, type Trace } from './finding.js'

export function* failingStarts(evidence: Evidence): Generator<Finding> {
  const { servers, history, events } = evidence
  const known = [...unreadableRecords(servers), ...failedTruncations(evidence), ...sharedIds(evidence)]
  yield* known
  const tooLong = new Map<string, number>()
  for (const server of servers) {
    const { name, last, defects } = server
    const others = servers.filter((other) => other !== server)
    const traces = [...inEpochs(server, others, evidence), ...inFiles(server), ...inSettings(server, others)]
    const lines = known.some((each) => each.servers.includes(name)) ? [] : findFatalLines(server, events)
    const fatal = lines.filter(isLasting)
    const size = fatal.find((line) => line.size !== undefined)?.size
    // A fatal line confirms what the files suggest.
    for (const trace of traces) yield (fatal.length > 0 ? fault : finding)([name], last, trace)
    // `size` is a length that the server refused to read. In a damaged file, it may be garbage instead of a long record.
    if (size !== undefined && defects.length === 0) tooLong.set(name, size)
    else if (traces.length === 0) yield* ofFatalLines(server, lines, evidence)
  }
  if (tooLong.size > 0)
    yield fault([...tooLong.keys()], history.head, { kind: 'too long', size: Math.max(...tooLong.values()) })
  const lists = differentLists(servers)
  if (lists.length > 0) yield finding(namesOf(servers), history.head, { kind: 'lists', lists })
}

/** The transaction logs that a start replays after the newest snapshot. */
export function logsOfStart({ disk, logs, snapshotFiles }: ServerScan): string[] {
  const read = logsAfter(logsAmong(disk.list(logs).map(unpackedName)), snapshotFiles.at(-1)?.zxid ?? -1n)
  return read.map(({ name }) => inFolder(logs, name))
}

/** A server that seems to have recovered is still suspect if it is behind, and has logged nothing since. */
function* ofFatalLines({ name, last }: ServerScan, lines: readonly FatalLine[], { history }: Evidence) {
  const isBehind = history.upTo(last) < history.head
  const line =
    lines.find(isLasting) ??
    lines.find(({ hasRecovered, hasLogged }) => !hasRecovered || (isBehind && !hasLogged))
  if (line === undefined) return
  const isCertain = isLasting(line)
  const mayServe = line.mayServe === true || !isCertain
  yield finding([name], last, { kind: 'fatal', text: line.text, mayServe, isCertain })
}

const isLasting = ({ hasRecovered, hasLogged }: FatalLine): boolean => !hasRecovered && !hasLogged

/** Checks the epoch files. PROOF-32 requires acceptedEpoch ≥ currentEpoch ≥ the epoch of the last zxid. */
function inEpochs(server: ServerScan, others: readonly ServerScan[], { history }: Evidence): Trace[] {
  const { name, snapshots, epochFiles, defects, last, currentEpoch, configuration } = server
  const { current, accepted } = epochFiles
  const epoch = Math.max(...others.map((other) => other.currentEpoch))
  const currentFile = inFolder(snapshots, 'currentEpoch')
  const bad = (file: string, flaw: 'empty' | 'low'): Trace => {
    // The value for the repair. currentEpoch must cover the server's writes, and acceptedEpoch any epoch that it may have
    // promised.
    const right = String(file === currentFile ? currentEpoch : Math.max(currentEpoch, epoch))
    return { kind: 'bad number', file, flaw, right, isCertain: flaw === 'empty' }
  }
  const empty = defects.filter(({ kind }) => kind === 'epoch file')
  if (empty.length > 0) return empty.map(({ file }) => bad(file, 'empty'))
  const low = (current ?? Infinity) < epochOf(last) ? [currentFile] : []
  if ((accepted ?? epochOf(last)) < currentEpoch) low.push(inFolder(snapshots, 'acceptedEpoch'))
  if (low.length > 0 || others.length === 0) return low.map((file) => bad(file, 'low'))
  // The files are consistent in themselves. What remains is an epoch beyond all that the other servers have accepted.
  const promised = Math.max(...others.map((other) => other.epochFiles.accepted ?? other.currentEpoch))
  const isVoter = votersIn(configuration)?.includes(name) !== false
  if (isVoter && currentEpoch > promised && history.upTo(last) < history.head)
    return [{ kind: 'epoch ahead', epoch: currentEpoch }]
  return accepted && accepted > Math.max(promised, currentEpoch)
    ? [{ kind: 'accepted ahead', accepted, epoch }]
    : []
}

function* inFiles(server: ServerScan): Generator<Trace> {
  const { disk, snapshots, logs, defects, runs, snapshotFiles, log } = server
  const [read, names] = [logsOfStart(server), disk.list(logs)]
  for (const { kind, file } of new Map(defects.map((each) => [each.kind + each.file, each])).values()) {
    if (kind === 'logs in dataDir') yield { kind, from: logs, to: file, isCertain: true }
    else if (kind !== 'epoch file' && read.includes(file)) yield { kind, file }
    else if (kind === 'unreadable') yield { kind: 'old damage', file }
  }
  const releases = [...(log?.releases ?? [])]
  const isOld = releases.length > 0 && releases.every((release) => release.startsWith('3.4.'))
  if (snapshotFiles.length === 0 && runs.length > 0 && !isOld) yield { kind: 'no snapshot' }
  // A log rotation tool may have mistaken transaction logs for text logs, and compressed them.
  const file = sorted('log', names.map(unpackedName)).findLast(({ name }) => !names.includes(name))?.name
  if (file) yield { kind: 'compressed', file, logs, isCertain: read.includes(inFolder(logs, file)) }
  if (logs === snapshots) return
  if (server.isSwapped === true) yield { kind: 'swapped', snapshots, logs, isCertain: true }
  else if (sorted('snapshot', names).length > 0) yield { kind: 'stray snapshot', logs, isCertain: true }
}

function* inSettings(server: ServerScan, others: readonly ServerScan[]): Generator<Trace> {
  const { sid, configuration, disk, snapshots, myidFile } = server
  const epochFiles = disk.list(snapshots).filter((name) => /^(current|accepted)Epoch$/.test(name))
  // Apache reads the first line of these files as a number, and trims nothing.
  for (const file of epochFiles.map((name) => inFolder(snapshots, name)).concat(myidFile ?? [])) {
    const text = decodeText(disk.read(file))
    if (/^\s*\d+\s*$/.test(text) && !/^\d+(\r|\n|$)/.test(text))
      yield { kind: 'bad number', file, flaw: 'blank', right: text.trim() }
  }
  if (isStandalone(server) && !others.every(isStandalone)) yield { kind: 'standalone', isCertain: true }
  if (sidsIn(configuration).length === 0) return
  if (sid !== undefined && !sidsIn(configuration).includes(sid)) yield { kind: 'unlisted' }
  if (sid === undefined && others.some((other) => other.sid !== undefined)) yield { kind: 'no myid' }
  for (const key of settingIn(configuration, 'dataDir') === undefined ? [] : ['initLimit', 'syncLimit']) {
    const [usual] = others.flatMap((other) => settingIn(other.configuration, key) ?? [])
    if (usual && !settingIn(configuration, key)) yield { kind: 'setting', key, own: undefined, usual }
  }
  // A host can have several names, so only ports are compared, and only if at least two other servers agree on them.
  const lists = others.map((other) => portsIn(other.configuration)).filter(({ size }) => size > 0)
  for (const [id, own] of lists.length < 2 ? [] : portsIn(configuration)) {
    const [usual, ...more] = new Set(lists.map((list) => list.get(id)))
    if (usual && usual !== own && more.length === 0)
      yield { kind: 'setting', key: `server.${id}`, own, usual }
  }
}

/** Folders with the same myid: either two dataDirs of one server, or two servers of which one has the wrong id. */
function* sharedIds({ servers, history }: Evidence): Generator<Finding> {
  // The folder that contains the dataDir: `host1/` for `host1/data/version-2`.
  const homeOf = ({ snapshots }: ServerScan) => snapshots.replace(/[^/\\]+[/\\][^/\\]+$/, '')
  for (const twins of groupBy(servers, ({ sid }) => sid)) {
    const [{ sid, configuration }, home] = [twins[0], homeOf(twins[0])]
    if (sid === undefined || twins.length === 1) continue
    const others = servers.filter((server) => server.sid !== sid)
    const isOwnHome = others.length > 0 && !others.some((other) => homeOf(other).startsWith(home))
    const unused = sidsIn(configuration).filter((id) => !servers.some((server) => server.sid === id))
    const kind = isOwnHome && twins.every((twin) => homeOf(twin) === home) ? 'two dataDirs' : 'same myid'
    const isCertain = kind === 'same myid' && unused.length > 0
    yield finding(namesOf(twins), history.head, { kind, sid, unused, isCertain })
  }
}

function* unreadableRecords(servers: readonly ServerScan[]): Generator<Finding> {
  const records = servers.flatMap((server) => {
    const read = logsOfStart(server)
    return server.notables.filter(({ file }) => read.includes(file)).map((each) => ({ ...server, ...each }))
  })
  for (const alike of groupBy(records, ({ kind }) => kind)) {
    const [{ kind, zxid, size }] = alike.sort((a, b) => b.size - a.size)
    if (kind !== 'reconfig' && kind !== 'long write') yield fault(namesOf(alike), zxid, { kind, size })
  }
}

/**
 * Servers that failed at a TRUNC and never rejoined. A text log at level WARN, or of 3.4, may omit the rejoin, so files decide.
 */
function* failedTruncations({ servers, events, history }: Evidence): Generator<Finding> {
  for (const server of servers) {
    const own = events.filter((event) => event.server === server.name)
    const line = own.findLast(({ kind }) => ['failed truncation', 'follows', 'leads'].includes(kind))
    if (line?.kind !== 'failed truncation') continue
    // TRUNC precedes NEWLEADER, so a server that is still stuck has neither the leader's epoch nor its later transactions.
    const isCurrent = servers.every(({ currentEpoch }) => currentEpoch <= server.currentEpoch)
    const hasJoined = history.upTo(server.last) > line.to || (isCurrent && server.last === history.head)
    if (servers.length === 1 ? lastTimeOf(server) <= line.time : !hasJoined)
      yield fault([server.name], line.to, { kind: line.kind })
  }
}
