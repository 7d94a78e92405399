/** The table of `src/check/README.md` that counts changes and bugs by their outcome. */
import { readFileSync } from 'node:fs'

type Sums = Readonly<Record<string, number>>

/** A column of the table, without its zeros. */
export function figuresOf(column: string): Sums {
  const table = /^\| outcome \|[^]*?\n\n/m.exec(readFileSync('src/check/README.md', 'utf8'))![0]
  const [head, , ...rows] = table
    .trim()
    .split('\n')
    .map((line) => line.split('|').map((cell) => cell.trim()))
  const figures = rows.map((row) => [row[1]!, Number(row[head!.indexOf(column)])] as const)
  return Object.fromEntries(figures.filter(([, figure]) => figure !== 0))
}

export const sumsOf = (outcomes: readonly string[]): Sums =>
  Object.fromEntries(outcomes.map((outcome) => [outcome, outcomes.filter((each) => each === outcome).length]))
