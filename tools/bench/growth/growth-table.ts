/** Compares the costs at N and 10 N, and prints them. */
import { amount } from '../../../src/base/text/format-numbers.js'
import { alignColumns } from '../../../src/base/text/wrap-lines.js'
import type { Cost } from './cost-meter.js'

export interface Growth {
  readonly name: string
  readonly n: number
  readonly small: Cost
  readonly large: Cost
  readonly timeRatio: number
  readonly memoryRatio: number
  readonly isMarked: boolean
}

const maxGrowth = 15
const longPieceMs = 50
/** So much garbage may or may not be collected when the memory is read. */
const noiseBytes = 4 << 20

export function compareCosts(name: string, n: number, small: Cost, large: Cost): Growth {
  const timeRatio = large.ms / small.ms
  const memoryRatio = Math.max(large.bytes, noiseBytes) / Math.max(small.bytes, noiseBytes)
  return {
    name,
    n,
    small,
    large,
    timeRatio,
    memoryRatio,
    isMarked: Math.max(timeRatio, memoryRatio) > maxGrowth,
  }
}

export function growthTable(lines: readonly Growth[]): string {
  const cells = lines.map(({ name, n, small, large, timeRatio, memoryRatio, isMarked }) => [
    name,
    amount(n),
    small.ms.toFixed(1),
    large.ms.toFixed(1),
    `${timeRatio.toFixed(1)}x`,
    (large.bytes / 2 ** 20).toFixed(0),
    `${memoryRatio.toFixed(1)}x`,
    large.pieceMs.toFixed(0),
    isMarked ? 'GROWS' : '',
  ])
  const titles = ['work: what N counts', 'N', 'ms at N', 'at 10 N', 'time', 'MB', 'memory', 'piece', '']
  const [head = '', ...rows] = alignColumns([titles, ...cells], (column) => column > 0).map((line) =>
    line.trimEnd(),
  )
  const marked = lines.filter(({ isMarked }) => isMarked).length
  const long = lines.filter(({ large }) => large.pieceMs > longPieceMs).length
  return [
    head,
    '-'.repeat(head.length),
    ...rows,
    '',
    "Times are processor time of the server's thread. The piece is the longest turn of its event loop at 10 N, in ms.",
    `MB is the growth of heap and buffers at 10 N. In the ratio, less than ${noiseBytes >> 20} MB counts as that much.`,
    `Rows: ${lines.length}. Growing by more than ${maxGrowth}: ${marked}. With a piece above ${longPieceMs} ms: ${long}.`,
    '',
  ].join('\n')
}
