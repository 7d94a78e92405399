/** `npm run bench -- faults`: the longest gap between writes, and the lost sessions, under each fault of `faults.ts`. */
import { setTimeout as sleep } from 'node:timers/promises'
import { alignColumns } from '../../../src/base/text/wrap-lines.js'
import { connect } from '../../../src/client/io/connect.js'
import { newestRelease } from '../../install/apache-releases.js'
import type { ContenderName } from '../contenders.js'
import { WellBehavedClient } from '../overload/well-behaved-client.js'
import type { BenchOptions } from '../rounds.js'
import { type Fault, faults } from './faults.js'
import { FaultyEnsemble } from './faulty-ensemble.js'

interface Outcome {
  /** The longest time in which one of the clients had no write acknowledged. */
  readonly gapMs: number
  /** Whether all clients wrote again after the fault. Otherwise the gap is a lower bound. */
  readonly hasRecovered: boolean
  readonly lostSessions: number
  readonly finding?: string
}

type FaultRow = Pick<Fault, 'name' | 'limits'> & Partial<Record<ContenderName, Outcome>>
type Plan = Pick<BenchOptions, 'contenders' | 'progress'> & { readonly jobs: number }

const sessionTimeout = 20_000
const recoveryTimeout = 30_000
/** The writes of each client that show a recovery. */
const writesAfterFault = 10

export async function benchFaults(plan: Plan, isAsked: (name: string) => boolean): Promise<FaultRow[]> {
  const asked = faults.filter(({ name }) => isAsked(name))
  if (asked.length === 0)
    throw new RangeError(`--only matches no row; the rows are:\n${faults.map(({ name }) => name).join('\n')}`)
  const rows: FaultRow[] = []
  while (rows.length < asked.length) {
    const batch = asked.slice(rows.length, rows.length + plan.jobs)
    plan.progress(
      `starting the servers of rows ${rows.length + 1} to ${rows.length + batch.length} of ${asked.length}`,
    )
    rows.push(...(await measureBatch(batch, plan)))
  }
  return rows
}

/** All servers start before the first fault and stop after the last, so that this work lengthens no gap. */
async function measureBatch(batch: readonly Fault[], { contenders, progress }: Plan): Promise<FaultRow[]> {
  const rows = batch.map(({ name, limits }): FaultRow => ({ name, limits }))
  const runs = batch.flatMap((fault, at) =>
    contenders.map((name) => ({ fault, row: rows[at]!, ensemble: new FaultyEnsemble(name) })),
  )
  try {
    for (const { fault, ensemble } of runs) await prepare(ensemble, fault)
    progress('injecting their faults')
    await Promise.all(
      runs.map(async ({ fault, row, ensemble }) => {
        const outcome = (row[ensemble.name] = await measure(ensemble, fault))
        progress(`${fault.name}, ${ensemble.name}: ${formatGap(outcome)}`)
      }),
    )
    return rows
  } finally {
    await Promise.all(runs.map(({ ensemble }) => ensemble.stop()))
  }
}

async function prepare(ensemble: FaultyEnsemble, fault: Fault): Promise<void> {
  await ensemble.start(fault)
  const client = ensemble.own(await connect(`127.0.0.1:${ensemble.leader.port}`))
  for (let at = 0; at < (fault.documents ?? 0); at++) await client.create(`/${at}`, Buffer.alloc(1_000_000))
  await client.close()
}

async function measure(ensemble: FaultyEnsemble, fault: Fault): Promise<Outcome> {
  await fault.prepare?.(ensemble)
  const victim = fault.victim && ensemble[fault.victim]
  const clients: WellBehavedClient[] = []
  for (const { port } of ensemble.members.filter((member) => member !== victim))
    clients.push(ensemble.own(await WellBehavedClient.start(port, sessionTimeout)))
  await sleep(2000)
  const began = performance.now()
  const finding = await fault.inject(ensemble)
  const ended = performance.now()
  const writesAgain = ({ acknowledgedAt }: WellBehavedClient) =>
    (acknowledgedAt.at(-writesAfterFault) ?? 0) > ended
  while (!clients.every(writesAgain) && performance.now() < ended + recoveryTimeout) await sleep(200)
  const gaps = clients.flatMap(({ acknowledgedAt }) =>
    [...acknowledgedAt.filter((time) => time > began), performance.now()].map(
      (time, at, times) => time - (times[at - 1] ?? began),
    ),
  )
  const hasRecovered = clients.every(writesAgain)
  const kept = await Promise.all(clients.map((client) => client.finish(AbortSignal.timeout(5000))))
  return {
    gapMs: Math.round(Math.max(...gaps)),
    hasRecovered,
    lostSessions: kept.filter((isKept) => !isKept).length,
    ...(typeof finding === 'string' && { finding }),
  }
}

export function faultTable(rows: readonly FaultRow[]): string {
  const head = ['fault', 'limits', `Apache ${newestRelease}`, 'lost', 'zoospec', 'lost', 'target']
  const cells = rows.map((row) => [
    row.name,
    row.limits.join('/'),
    ...[row.apache, row.zoospec].flatMap((each) =>
      each ? [formatGap(each), String(each.lostSessions)] : ['-', '-'],
    ),
    formatTarget(row),
  ])
  return [
    ...alignColumns([head, ...cells], (at) => at > 0).map((line) => line.trimEnd()),
    '',
    "The longest gap between a client's writes, and the lost sessions. Limits are tickTime/initLimit/syncLimit.",
    `Each member but the failed one has a client, which writes every 0.2 s with a session timeout of ${sessionTimeout / 1000} s.`,
    'A client pauses for up to 1 s before it reconnects, so gaps vary by as much.',
    "The target: a gap of at most a tick more than Apache's, and no more lost sessions.",
    '',
  ].join('\n')
}

function formatGap({ gapMs, hasRecovered, finding }: Outcome): string {
  return `${hasRecovered ? '' : 'over '}${(gapMs / 1000).toFixed(1)} s${finding === undefined ? '' : `, ${finding}`}`
}

function formatTarget({ apache, zoospec, limits: [tickTime] }: FaultRow): string {
  if (apache === undefined || zoospec === undefined) return ''
  const isInTime = zoospec.hasRecovered && zoospec.gapMs <= apache.gapMs + tickTime
  return isInTime && zoospec.lostSessions <= apache.lostSessions ? 'met' : 'MISSED'
}
