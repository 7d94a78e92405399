/** The errors that each operation may return, from the table of errors in `spec/wire/README.md`. */
import type { Request } from '../../../spec/vocabulary/index.js'
import { readSpecPage } from '../../base/rules/spec-page.js'
import { specPage } from '../../base/io/read-rules.js'

/** The operations in a row of the table; `any` if the row describes them in words. */
type Possible = readonly string[] | 'any'

let table: ReadonlyMap<number, Possible> | undefined

function readTable(): ReadonlyMap<number, Possible> {
  const { rows } = readSpecPage(specPage('spec/wire/README.md'))
  return new Map(
    rows.flatMap(({ cells: { err: code, 'answered to': where } }): (readonly [number, Possible])[] => {
      if (code === undefined || where === undefined) return []
      if (where.startsWith('none')) return [[Number(code), []]]
      const names = where.split(', ')
      const isList = names.every((name) => /^\w+$/.test(name))
      return [[Number(code), isList ? names : 'any']]
    }),
  )
}

/** Whether an operation may return an error in some state of a service. */
export function isPossible(op: Request['op'], err: number): boolean {
  table ??= readTable()
  const possible = table.get(err) ?? []
  return possible === 'any' || possible.includes(op)
}
