/** Queries of the table in `operations.ts`, as lists and as types. */
import { type OperationName, type OperationRow, operations, type OperationWith } from './operations.js'
import type { ArgumentKind, ResultKind } from './field-kinds.js'
import type { RequestOf } from './requests.js'

/** The reads that `spec/tree` evaluates. */
export type TreeRead = OperationWith<{ on: 'tree'; kind: 'read' }>

/** The writes that `spec/tree` evaluates. */
export type TreeWrite = OperationWith<{ on: 'tree'; kind: 'write' }>

/** With `true satisfies Covers<Listed, All>`, the compiler names the operations that a handwritten list lacks. */
export type Covers<Listed, All> = [All] extends [Listed] ? true : { missing: Exclude<All, Listed> }

const rows: ReadonlyMap<string, OperationRow> = new Map(Object.entries(operations))

/** An operation's row. A request that a variant adds has none. */
export const operationOf = (op: string): OperationRow | undefined => rows.get(op)

/** All operations, in the table's order. */
export const operationNames = Object.keys(operations) as readonly OperationName[]

/** Lists the operations whose rows match a filter, in the table's order. */
export function operationsWith<
  const Filter extends Partial<Pick<OperationRow, 'kind' | 'on' | 'partOf' | 'isExtension'>>,
>(filter: Filter): readonly OperationWith<Filter>[] {
  const matches = (op: OperationName) =>
    Object.entries(filter).every(([column, value]) => rows.get(op)![column as keyof OperationRow] === value)
  return operationNames.filter(matches) as OperationWith<Filter>[]
}

/** The operations that Apache lacks. Lists that are tuned by hand for Apache's operations append generated requests for these. */
export const extensions: readonly OperationName[] = operationsWith({ isExtension: true })

/** The writes by which a client can change the tree. */
export const changingOperations: readonly OperationName[] = operationsWith({
  on: 'tree',
  kind: 'write',
}).filter((op) => op !== 'check' && op !== 'deleteContainer')

/** Whether a request reads the tree. */
export function isTreeRead(request: { readonly op: string }): request is RequestOf<TreeRead> {
  const row = rows.get(request.op)
  return row?.on === 'tree' && row.kind === 'read'
}

/** Whether a request is a write of the tree. */
export function isTreeWrite(request: { readonly op: string }): request is RequestOf<TreeWrite> {
  const row = rows.get(request.op)
  return row?.on === 'tree' && row.kind === 'write'
}

const argumentLists = new Map([...rows].map(([op, { request }]) => [op, Object.entries(request)]))
const resultLists = new Map([...rows].map(([op, { result }]) => [op, Object.entries(result)]))

/** The fields of an operation's request, in their order on the wire. */
export const argumentsOf = (op: string): readonly (readonly [name: string, kind: ArgumentKind])[] =>
  argumentLists.get(op) ?? []

/** The fields of an operation's result, in their order on the wire. */
export const resultFieldsOf = (op: string): readonly (readonly [name: string, kind: ResultKind])[] =>
  resultLists.get(op) ?? []

/** A field of a request or result, unchecked. Its type fits the function that the field's kind selects. */
export const fieldOf = <Value = never>(record: object, name: string): Value =>
  (record as Record<string, Value>)[name]!
