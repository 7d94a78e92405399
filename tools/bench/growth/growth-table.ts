/** Compares the costs at N and at a multiple of N, and prints them. */
import { amount } from '../../../src/base/text/format-numbers.js'
import { alignColumns } from '../../../src/base/text/wrap-lines.js'
import type { Cost } from './cost-meter.js'

export interface Growth {
  readonly name: string
  readonly n: number
  readonly factor: number
  readonly small: Cost
  readonly large: Cost
  readonly timeRatio: number
  readonly memoryRatio: number
  readonly isMarked: boolean
}

/** How much faster than its size a cost may grow. */
const maxExcess = 1.5
const longChunkMs = 50
/** So much garbage may or may not be collected when the memory is read. */
const noiseBytes = 4 << 20

export function compareCosts(name: string, n: number, small: Cost, large: Cost, factor = 10): Growth {
  const timeRatio = large.ms / small.ms
  const memoryRatio = Math.max(large.bytes, noiseBytes) / Math.max(small.bytes, noiseBytes)
  return {
    name,
    n,
    factor,
    small,
    large,
    timeRatio,
    memoryRatio,
    isMarked: Math.max(timeRatio, memoryRatio) > maxExcess * factor,
  }
}

export function growthTable(lines: readonly Growth[]): string {
  const cells = lines.map(({ name, n, factor, small, large, timeRatio, memoryRatio, isMarked }) => [
    name,
    amount(n),
    amount(factor * n),
    small.ms.toFixed(1),
    large.ms.toFixed(1),
    `${timeRatio.toFixed(1)}x`,
    (large.bytes / 2 ** 20).toFixed(0),
    `${memoryRatio.toFixed(1)}x`,
    large.chunkMs.toFixed(0),
    isMarked ? 'GROWS' : '',
  ])
  const titles = [
    'work: what N counts',
    'N',
    'large',
    'ms at N',
    'at large',
    'time',
    'MB',
    'memory',
    'chunk',
    '',
  ]
  const [head = '', ...rows] = alignColumns([titles, ...cells], (column) => column > 0).map((line) =>
    line.trimEnd(),
  )
  const marked = lines.filter(({ isMarked }) => isMarked).length
  const long = lines.filter(({ large }) => large.chunkMs > longChunkMs).length
  return [
    head,
    '-'.repeat(head.length),
    ...rows,
    '',
    "Times are processor time of the server's thread, and for recipes of the client's too.",
    'The chunk is the longest turn of an event loop at the large size, in ms.',
    `MB is the growth of heap and buffers at the large size. In the ratio, less than ${noiseBytes >> 20} MB counts as that much.`,
    `Rows: ${lines.length}. Growing over ${maxExcess} times as fast as the size: ${marked}. With a chunk above ${longChunkMs} ms: ${long}.`,
    '',
  ].join('\n')
}
