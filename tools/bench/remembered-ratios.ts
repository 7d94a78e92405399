/** The ratios of an earlier run, in `ratios.json`, and those that have fallen since. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../checkout.js'
import type { Row } from './report.js'

/** By the name of a row. */
export type Ratios = Readonly<Record<string, number>>

const file = join(root, 'tools/bench/ratios.json')

export const rememberedRatios = (): Ratios => JSON.parse(readFileSync(file, 'utf8')) as Ratios

/** Rows that were not measured keep their ratios. */
export function withRatiosOf(rows: readonly Row[], before: Ratios): Ratios {
  const measured = rows.filter(({ ratio, target }) => ratio !== null && target > 0)
  return { ...before, ...Object.fromEntries(measured.map(({ name, ratio }) => [name, +ratio!.toFixed(2)])) }
}

export function remember(rows: readonly Row[]): void {
  writeFileSync(file, `${JSON.stringify(withRatiosOf(rows, rememberedRatios()), null, 2)}\n`)
}

/** A line for each ratio that has fallen by a tenth or more. */
export function fallen(rows: readonly Row[], before: Ratios): string[] {
  return rows.flatMap(({ name, ratio }) => {
    const was = before[name]
    if (ratio === null || was === undefined || ratio > 0.9 * was) return []
    return [`FALLEN: ${name}: ${ratio.toFixed(2)}x, and was ${was.toFixed(2)}x`]
  })
}
