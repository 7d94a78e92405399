/** Indexes a server's transaction logs in one pass, for the post-mortem: "runs" of consecutive zxids, and a 4-byte hash of each transaction. */
import { OpCode, type Zxid } from '../../../spec/vocabulary/index.js'
import { inFolder } from '../../server/storage/disk.js'
import { reasonOf } from '../../server/storage/errors.js'
import { endMark, frameSize } from '../../server/storage/log/log-format.js'
import { type LogReader, readLog } from '../../server/storage/log/log-reader.js'
import { lastDropped, logsAfter, type NamedFile, sorted } from '../../server/storage/names.js'
import { decodeText } from '../../base/text/decode-text.js'
import { formatPath } from '../../base/text/format-path.js'
import { withPlace } from '../../core/tree/records/column.js'
import type { TxnHeader } from '../../core/tree/txn.js'
import { epochOf, formatHex } from '../../core/tree/zxid.js'
import { later, type Range } from '../ranges.js'
import { logsAmong, type ReadOptions, type ServerFiles } from './server-files.js'

/** Transactions that follow each other in one file. */
export interface Run extends Range {
  readonly server: ServerScan
  readonly file: string
  /** The offset of its first record. */
  readonly at: number
  /** By the leader's clock. */
  readonly firstTime: number
  readonly lastTime: number
  /** A hash of each transaction's session, request and time, which distinguishes two with the same zxid. */
  readonly marks: Int32Array
  /** Whether damaged bytes come before it. */
  readonly isAfterDamage: boolean
}

/** A record of special interest, such as a reconfiguration. */
interface NotableRecord {
  readonly kind: 'reconfig' | 'lone check' | 'long closeSession' | 'long write'
  readonly zxid: Zxid
  readonly file: string
  readonly size: number
}

interface Defect {
  readonly kind: 'epoch file' | 'empty log' | 'unreadable' | 'last record' | 'logs in dataDir'
  readonly file: string
}

export interface ServerScan extends ServerFiles {
  /** In the order of the files. */
  runs: Run[]
  /** Runs that no start reads: those that zoospec's server set aside at a TRUNC or SNAP, and those of former dataLogDirs. */
  dropped: Run[]
  /** The snapshots that were set aside. Their names are relative to the folder of snapshots. */
  droppedSnapshots: readonly NamedFile[]
  readonly notables: NotableRecord[]
  /** Oldest first. */
  snapshotFiles: readonly NamedFile[]
  /** Messages about damaged files, worded as by `log verify`. */
  readonly problems: string[]
  /** The problems that no crash explains, or that keep a server from starting. */
  defects: Defect[]
  /** The numbers in its epoch files. */
  readonly epochFiles: { readonly current?: number | undefined; readonly accepted?: number | undefined }
  /** The newest zxid in its logs or in the name of a snapshot. */
  last: Zxid
  currentEpoch: number
}

export const hasFiles = ({ runs, dropped, snapshotFiles }: ServerScan): boolean =>
  runs.length + dropped.length + snapshotFiles.length > 0

export const allRuns = ({ runs, dropped }: ServerScan): Run[] => [...runs, ...dropped]

/** The last zxid of each run and snapshot that it hasn't dropped. */
export const keptEnds = ({ runs, snapshotFiles }: Pick<ServerScan, 'runs' | 'snapshotFiles'>): Zxid[] =>
  runs.map(({ last }) => last).concat(snapshotFiles.map(({ zxid }) => zxid))

export const droppedEnds = ({ dropped, droppedSnapshots }: ServerScan): Zxid[] =>
  keptEnds({ runs: dropped, snapshotFiles: droppedSnapshots })

export const reconfigsOf = ({ notables }: ServerScan): Zxid[] =>
  notables.filter(({ kind }) => kind === 'reconfig').map(({ zxid }) => zxid)

export const lastTimeOf = ({ runs }: ServerScan): number =>
  Math.max(0, ...runs.map(({ lastTime }) => lastTime))

export function noteBadSnapshot({ snapshots, problems }: ServerScan, name: string, error: unknown): void {
  const problem = `${formatPath(inFolder(snapshots, name))}: not an intact snapshot: ${reasonOf(error)}`
  if (!problems.includes(problem)) problems.push(problem)
}

/** The longest record that Apache reads with the default `jute.maxbuffer`. */
export const maxRecordSize = 2 * 0xf_ffff
/** The largest zxid. With it, `LogReader.next` decodes no transaction, and reports each valid record as `earlier`. */
const everything = (1n << 63n) - 1n

export function scanServer(given: ServerFiles, { progress }: ReadOptions): ServerScan {
  const files = withLogsInDataDir(given) ?? given
  const { disk, snapshots, logs, name } = files
  const names = disk.list(snapshots)
  const snapshotFiles = sorted('snapshot', names)
  const [problems, defects] = [[] as string[], [] as Defect[]]
  if (files !== given) defects.push({ kind: 'logs in dataDir', file: given.logs })
  const readEpoch = (name: string): number | undefined => {
    if (!names.includes(name)) return undefined
    const file = inFolder(snapshots, name)
    const written = decodeText(disk.read(file))
    if (/^\s*\d+\s*$/.test(written)) return Number(written)
    problems.push(`${formatPath(file)}: no number`)
    defects.push({ kind: 'epoch file', file })
    return undefined
  }
  const epochFiles = { current: readEpoch('currentEpoch'), accepted: readEpoch('acceptedEpoch') }
  const droppedFolders = names.filter((each) => lastDropped(each) !== undefined)
  const droppedSnapshots = droppedFolders.flatMap((folder) =>
    sorted('snapshot', disk.list(inFolder(snapshots, folder))).map((file) => ({
      ...file,
      name: inFolder(folder, file.name),
    })),
  )
  const server: ServerScan = {
    ...files,
    snapshotFiles,
    droppedSnapshots,
    last: 0n,
    currentEpoch: 0,
    epochFiles,
    runs: [],
    dropped: [],
    notables: [],
    problems,
    defects,
  }
  const scanFolder = (folder: string, into: Run[]): void => {
    for (const log of logsAmong(disk.list(folder))) {
      const file = inFolder(folder, log.name)
      const told = (bytes: number) => progress(`server ${name}: ${log.name}`, bytes)
      try {
        readLog(disk, file, (reader) => new LogScan(server, file, into, told).read(reader))
      } catch (error) {
        problems.push(`${formatPath(file)}: can't be read: ${reasonOf(error)}`)
        defects.push({ kind: 'unreadable', file })
      }
    }
  }
  scanFolder(logs, server.runs)
  for (const folder of [
    ...droppedFolders.map((each) => inFolder(snapshots, each)),
    ...(files.unusedLogs ?? []),
  ])
    scanFolder(folder, server.dropped)
  // A server doesn't sync what it has dropped, so a power loss can damage that.
  const isDropped = (file: string) =>
    droppedFolders.some((folder) => file.startsWith(inFolder(snapshots, folder)))
  server.defects = defects.filter(({ file }) => !isDropped(file))
  leaveOutStrayLogs(server)
  server.last = keptEnds(server).reduce(later, 0n)
  server.currentEpoch = Math.max(epochFiles.current ?? 0, epochOf(server.last))
  return server
}

/**
 * Detects a new, empty `dataLogDir` while the logs are still in `dataDir`. No server starts so, and those logs remain its
 * history.
 */
function withLogsInDataDir(files: ServerFiles): ServerFiles | undefined {
  const { disk, snapshots, logs, unusedLogs = [] } = files
  if (!unusedLogs.includes(snapshots) || logsAmong(disk.list(logs)).length > 0) return undefined
  return { ...files, logs: snapshots, unusedLogs: unusedLogs.filter((folder) => folder !== snapshots) }
}

/** A log is named for its first transaction. One with another name is none of this server's, and harmless if no start reads it. */
function leaveOutStrayLogs(server: ServerScan): void {
  const logs = logsAmong(server.disk.list(server.logs))
  // A start may have to use the snapshot before the newest.
  const read = logsAfter(logs, server.snapshotFiles.slice(-2)[0]?.zxid ?? -1n)
  for (const { name, zxid } of logs.filter((log) => !read.includes(log))) {
    const file = inFolder(server.logs, name)
    const first = server.runs.find((run) => run.file === file)
    if (first === undefined || first.first === zxid || first.isAfterDamage) continue
    server.runs = server.runs.filter((run) => run.file !== file)
    server.defects = server.defects.filter((defect) => defect.file !== file)
    server.problems.push(
      `${formatPath(file)}: begins with ${formatHex(first.first)}, against its name. No start reads it, so it is left out`,
    )
  }
}

/** Splits one log file into runs. `begun`, `latest`, `marks` and `count` describe the run in progress. */
class LogScan {
  private marks: Int32Array = new Int32Array(1024)
  private count = 0
  private begun: Pick<Run, 'first' | 'firstTime' | 'at' | 'isAfterDamage'> | undefined
  private latest: TxnHeader | undefined
  private isAfterDamage = false
  /** The offset up to which progress has been reported. */
  private told = 0

  constructor(
    private readonly server: ServerScan,
    private readonly file: string,
    private readonly runs: Run[],
    private readonly progress: (bytes: number) => void,
  ) {}

  read(log: LogReader): void {
    if (!log.header()) {
      const isEmpty = log.isZeroFrom(0)
      if (log.hasGrown()) return
      const problem = isEmpty
        ? 'empty, without a header'
        : 'no transaction log: it does not begin as one does'
      this.server.problems.push(`${formatPath(this.file)}: ${problem}`)
      this.server.defects.push({ kind: isEmpty ? 'empty log' : 'unreadable', file: this.file })
      return
    }
    for (;;) {
      const at = log.offset
      const found = log.next(everything)
      if (found.kind === 'earlier') this.add(log.headerAt(at), at, log.offset - at - frameSize)
      else if (!this.skipDamage(log, found.kind === 'bad' ? found.problem : undefined)) break
    }
    this.endRun()
    this.progress(log.size - this.told)
  }

  /** @returns whether records follow */
  private skipDamage(log: LogReader, problem: string | undefined): boolean {
    const at = log.offset
    if (problem === undefined && log.isZeroFrom(at)) return false
    const next = log.laterRecord()
    if (problem === undefined && next === undefined) return false
    const isComplete = next === undefined && this.hasEndMark(at)
    if (log.hasGrown()) return false
    if (isComplete) this.server.defects.push({ kind: 'last record', file: this.file })
    const rest =
      next === undefined && !isComplete
        ? '; nothing follows, as after a crash or in a copy of a running server'
        : ''
    this.server.problems.push(
      `${formatPath(this.file)}: bytes ${at} to ${next ?? log.size} are damaged: ${problem ?? 'zeros'}${rest}`,
    )
    if (next === undefined) return false
    this.server.defects.push({ kind: 'unreadable', file: this.file })
    this.endRun()
    this.isAfterDamage = true
    log.skipTo(next)
    return true
  }

  /** Apache takes a record without its end mark for the end of the log, and refuses one that has it and a wrong checksum. */
  private hasEndMark(at: number): boolean {
    const file = this.server.disk.open(this.file)
    try {
      const bytes = Buffer.alloc(4)
      const length = file.read(bytes, 0, 4, at + 8) === 4 ? bytes.readInt32BE() : 0
      return length > 0 && file.read(bytes, 0, 1, at + length + frameSize - 1) === 1 && bytes[0] === endMark
    } finally {
      file.close()
    }
  }

  private add(header: TxnHeader, at: number, size: number): void {
    const { zxid, type } = header
    const { latest, file } = this
    if (latest !== undefined && (zxid !== latest.zxid + 1n || BigInt.asUintN(32, zxid) === 0n)) this.endRun()
    this.begun ??= { first: zxid, firstTime: header.time, at, isAfterDamage: this.isAfterDamage }
    this.latest = header
    this.marks = withPlace(this.marks, this.count)
    this.marks[this.count++] = markOf(header)
    const kind = notableKind(type, size)
    if (kind !== undefined) this.server.notables.push({ kind, zxid, file, size })
    if (at - this.told < 1 << 22) return
    this.progress(at - this.told)
    this.told = at
  }

  private endRun(): void {
    const { begun, latest, server, file } = this
    if (begun === undefined || latest === undefined) return
    const marks = this.marks.slice(0, this.count)
    this.runs.push({ ...begun, last: latest.zxid, lastTime: latest.time, server, file, marks })
    this.begun = this.latest = undefined
    this.isAfterDamage = false
    this.count = 0
  }
}

function notableKind(type: number, size: number): NotableRecord['kind'] | undefined {
  if (type === OpCode.reconfig) return 'reconfig'
  if (type === OpCode.check) return 'lone check'
  if (size <= maxRecordSize) return undefined
  return type === OpCode.closeSession ? 'long closeSession' : 'long write'
}

function markOf({ clientId, cxid, time }: TxnHeader): number {
  const session = Number(BigInt.asIntN(32, clientId ^ (clientId >> 32n)))
  return Math.imul(Math.imul(session, 0x9e37_79b1) ^ cxid, 0x85eb_ca6b) ^ time
}
