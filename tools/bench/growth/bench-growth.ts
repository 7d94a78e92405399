/** `npm run bench -- growth`: measures each kind of work at N and at a multiple of N, to find what grows faster than its input (WIRE-85). */
import { type Cost, startMeter } from './cost-meter.js'
import { compareCosts, type Growth } from './growth-table.js'
import { MeasuredServer } from './measured-server.js'
import { recipeSizes } from './recipe-sizes.js'
import { requestSizes } from './request-sizes.js'
import type { Row, Size } from './sizes.js'
import { stateSizes } from './state-sizes.js'

export const sizes: readonly Size[] = [...requestSizes, ...stateSizes, ...recipeSizes]

/** A row is repeated until it has used so much processor time, so that it pays its share of garbage collections. */
const enoughMs = 30
const maxRounds = 6
/** In a round of this length, warming the code hardly counts. */
const longRoundMs = 3000
/** A square shows in every attempt, and noise doesn't. */
const attempts = 3

const nameRow = ({ subject, detail }: Row, size: Size): string =>
  `${subject}${detail === undefined ? '' : ` (${detail})`}: ${size.name}`

/** @throws RangeError if no row is asked for */
export async function benchGrowth(
  isAsked: (name: string) => boolean,
  progress: (line: string) => void,
  all = sizes,
): Promise<Growth[]> {
  const asked = all
    .map((size) => ({ ...size, rows: size.rows.filter((row) => isAsked(nameRow(row, size))) }))
    .filter(({ rows }) => rows.length > 0)
  if (asked.length === 0)
    throw new RangeError('--only matches no row; expected a part of a name, such as "wchp"')
  const server = new MeasuredServer()
  const lines: Growth[] = []
  try {
    for (const [at, size] of asked.entries()) {
      progress(`${at + 1}/${asked.length} ${size.name}`)
      lines.push(...(await measureGrowth(server, size, progress)))
    }
  } finally {
    server.close()
  }
  return lines
}

async function measureGrowth(
  server: MeasuredServer,
  size: Size,
  progress: (line: string) => void,
): Promise<Growth[]> {
  const lines = new Map<Row, Growth>()
  const { factor = 10 } = size
  let { rows } = size
  for (let attempt = 1; attempt <= attempts && rows.length > 0; attempt++) {
    if (attempt > 1) progress(`  again: ${rows.map(({ subject }) => subject).join(', ')}`)
    // The larger size comes first. Code that isn't compiled yet would make N dear, and hide a square.
    const large = await measureRows(server, { ...size, rows, n: factor * size.n })
    const small = await measureRows(server, { ...size, rows })
    for (const [at, row] of rows.entries())
      lines.set(row, compareCosts(nameRow(row, size), size.n, small[at]!, large[at]!, factor))
    rows = rows.filter((row) => lines.get(row)!.isMarked)
  }
  return [...lines.values()]
}

async function measureRows(server: MeasuredServer, size: Size): Promise<Cost[]> {
  await server.start(size.servers ?? 1)
  await size.build?.(server, size.n)
  const costs: Cost[] = []
  for (const row of size.rows) {
    try {
      costs.push(await measureRow(server, row, size))
    } catch (error) {
      throw new Error(`${nameRow(row, size)}, at ${size.n}: ${(error as Error).message}`, { cause: error })
    }
  }
  await server.stop()
  return costs
}

/** The first round begins without garbage and gives the memory. It also warms the code, so the later ones give the time. */
async function measureRow(
  server: MeasuredServer,
  { before, work, after }: Row,
  { n, includesClient }: Size,
): Promise<Cost> {
  const run = async (isFirst: boolean): Promise<Cost> => {
    await before?.(server, n)
    if (isFirst) await server.call('collectGarbage')
    await server.call('beginMeasuring')
    const endOwn = includesClient && startMeter()
    await work(server, n)
    const own = endOwn?.()
    const cost = await server.call('endMeasuring')
    await after?.(server, n)
    if (own === undefined) return cost
    return {
      ms: cost.ms + own.ms,
      chunkMs: Math.max(cost.chunkMs, own.chunkMs),
      bytes: cost.bytes + own.bytes,
    }
  }
  const first = await run(true)
  if (first.ms > longRoundMs) return first
  let [rounds, ms, chunkMs] = [0, 0, first.chunkMs]
  for (; ms < enoughMs && rounds < maxRounds; rounds++) {
    const cost = await run(false)
    ms += cost.ms
    chunkMs = Math.max(chunkMs, cost.chunkMs)
  }
  return { ms: ms / rounds, chunkMs, bytes: first.bytes }
}
