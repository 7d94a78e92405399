/** Ensembles with faults and without bugs are never called faulty, whenever they are copied. `CLEAN_ENSEMBLES=n` takes n seeds. */
// runner: computes
import { readFileSync } from 'node:fs'
import { deserialize } from 'node:v8'
import { brotliDecompressSync } from 'node:zlib'
import test from 'ava'
import { postmortem } from '../../src/postmortem/postmortem.js'
import type { ServerLog } from '../../src/postmortem/server-logs/server-log.js'
import type { Txn } from '../../src/core/tree/txn.js'
import { counterOf, epochOf } from '../../src/core/tree/zxid.js'
import { readLog } from '../../src/server/storage/log/log-reader.js'
import { drawSchedule, faultTypes, type Size } from '../../src/simulate/ensemble/draw-schedule.js'
import { noCompression } from '../../src/simulate/ensemble/simulated-member.js'
import { firstSeed, isNight } from '../support/runs.js'
import { diskOf } from './operated-ensemble.js'
import { copiesOf, type Copy } from './simulated-copies.js'

const seeds = Number(process.env['CLEAN_ENSEMBLES'] ?? (isNight ? 200 : 8))
const first = Number(process.env['CLEAN_SEED'] ?? firstSeed(seeds))
const duration = 15_000
const sizes: readonly Size[] = [
  { servers: 3, observers: 0, clients: 5, duration },
  { servers: 5, observers: 0, clients: 5, duration },
  { servers: 3, observers: 1, clients: 5, duration, localSessions: true },
  { servers: 3, observers: 2, clients: 5, duration },
]

const usual = faultTypes().filter((type) => type !== 'reconfigure')
const faults = [
  ['isolate', 'split', 'crash', 'reset'],
  usual,
  usual,
  ['reconfigure', 'crash', 'split', 'isolate'],
] as const

function readLoggedZxids({ files }: Copy): ReadonlySet<bigint> {
  const zxids = new Set<bigint>()
  for (const { disk, logs } of files)
    for (const name of disk.list(logs).filter((each) => each.startsWith('log.')))
      readLog(disk, `${logs}/${name}`, (log) => {
        if (!log.header()) return
        for (let next = log.next(-1n); next.kind === 'record'; next = log.next(-1n))
          zxids.add(next.transaction.header.zxid)
      })
  return zxids
}

function changedPaths(txn: Txn): readonly string[] {
  if (txn.op === 'multi') return txn.txns.flatMap(changedPaths)
  if (txn.op === 'closeSession') return txn.paths ?? []
  return 'path' in txn && txn.op !== 'check' ? [txn.path] : []
}

/**
 * Whether each cause is one that the files may not decide: a proposal that was never committed, a change of a znode whose later
 * change is in no log, or a write of an epoch that no log has.
 * The simulation's record and the files decide that, and not the report's explanation.
 */
function isUndecidable(causes: readonly { readonly zxid: bigint }[], copy: Copy): boolean {
  if (causes.length === 0) return false
  const logged = readLoggedZxids(copy)
  const purged = copy.committed.filter(({ header }) => !logged.has(header.zxid))
  return causes.every(({ zxid }) => {
    const doubted = copy.committed.find(({ header }) => header.zxid === zxid)
    if (doubted === undefined) return counterOf(zxid) > 0n
    const paths = changedPaths(doubted.txn)
    const isInEpoch = (other: bigint) => epochOf(other) === epochOf(zxid)
    const later = purged.filter(({ header }) => header.zxid > zxid)
    // Then no file shows where the commits of that epoch end.
    if (![...logged].some(isInEpoch) && later.some(({ header }) => isInEpoch(header.zxid))) return true
    return later.some(({ txn }) => changedPaths(txn).some((path) => paths.includes(path)))
  })
}

test('no copy of a simulated ensemble has a fault, and healed ensembles are clean but for unproven proposals', async (t) => {
  t.timeout(3_600_000)
  const counts = { clean: 0, unknown: 0, fault: 0, torn: 0, discarding: 0, changing: 0, unproven: 0 }
  const hasEachKind = () => counts.clean > 2 * seeds && counts.discarding > 0 && counts.changing > 0
  // A few seeds may lack a kind of history, so further ones are taken until each was validated.
  for (let seed = first; seed < first + (hasEachKind() ? seeds : 10 * seeds); seed++) {
    const at = Math.floor(seed / 2) % sizes.length
    const schedule = drawSchedule(seed, sizes[at]!, faults[at])
    for await (const copy of copiesOf(schedule)) {
      const { files, isHealed } = copy
      const { report, servers } = postmortem(files, { compression: noCompression, progress: () => {} })
      counts[report.verdict]++
      if (report.problems.length > 0) counts.torn++
      if (report.epochs.some(({ moments }) => moments.some(({ text }) => text.endsWith('was discarded'))))
        counts.discarding++
      if (servers.some(({ notables }) => notables.length > 0)) counts.changing++
      const isUnproven = isHealed && isUndecidable(report.causes, copy)
      if (isUnproven) counts.unproven++
      if (report.verdict === 'fault' || (isHealed && report.verdict !== 'clean' && !isUnproven))
        t.fail(`CLEAN_SEED=${seed}: ${report.sentence}`)
    }
  }
  t.log(JSON.stringify(counts))
  t.true(hasEachKind(), JSON.stringify(counts))
})

test('SESSION-53: an ensemble heals after its deposed leader has renewed a session that has ended', async (t) => {
  for await (const copy of copiesOf(drawSchedule(7_423_590, sizes[3]!, faults[3]))) {
    if (!copy.isHealed) continue
    const { verdict, causes } = postmortem(copy.files, {
      compression: noCompression,
      progress: () => {},
    }).report
    t.is(verdict, isUndecidable(causes, copy) ? 'unknown' : 'clean')
  }
})

test('SESSION-96: a damaged record after the upgrade of a local session is no sign of a commit', async (t) => {
  for await (const { files } of copiesOf(drawSchedule(4, sizes[2]!, faults[2])))
    t.not(postmortem(files, { compression: noCompression, progress: () => {} }).report.verdict, 'fault')
})

test('BROADCAST-61: committed writes that TRUNC had cut are no finding after a SNAP', async (t) => {
  for await (const copy of copiesOf(drawSchedule(832_794_764, sizes[2]!, faults[2]))) {
    if (!copy.isHealed) continue
    const { causes } = postmortem(copy.files, { compression: noCompression, progress: () => {} }).report
    t.deepEqual(
      causes.filter(({ zxid }) => copy.committed.some(({ header }) => header.zxid === zxid)),
      [],
    )
  }
})

/** The healed copy of a rare run. It is stored, because any change of the servers' timing makes a seed draw another run. */
function loadCopy(file: string): Copy {
  const { servers, committed } = deserialize(brotliDecompressSync(readFileSync(file))) as {
    readonly servers: readonly { readonly files: Map<string, Buffer>; readonly log: ServerLog }[]
    readonly committed: Copy['committed']
  }
  const folders = { snapshots: '/data/version-2', logs: '/data/version-2' }
  const files = servers.map(({ files: own, log }, at) => ({
    name: String(at + 1),
    disk: diskOf(own),
    log,
    ...folders,
  }))
  return { files, committed, isHealed: true }
}

test('only a change that a purged transaction may have undone gets no verdict', (t) => {
  const copy = loadCopy('test/postmortem/rare-incidents/purged-change.v8.br')
  const { verdict, causes } = postmortem(copy.files, {
    compression: noCompression,
    progress: () => {},
  }).report
  t.is(verdict, 'unknown')
  t.true(isUndecidable(causes, copy))
  t.false(isUndecidable([...causes, copy.committed.at(-1)!.header], copy), 'the purge excuses no later write')
  const logged = readLoggedZxids(copy)
  const committed = copy.committed.filter(
    ({ header }) => logged.has(header.zxid) || header.zxid <= causes[0]!.zxid,
  )
  t.false(isUndecidable(causes, { ...copy, committed }), 'the same report has no excuse without the purge')
})
