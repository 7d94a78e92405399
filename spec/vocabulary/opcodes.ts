/**
 * The request types that ZooKeeper's client protocol numbers (`RequestHeader.type`).
 * Shared vocabulary: names and numbers only, no behaviour.
 */
import { operationNames } from './operation-lists.js'
import { type OperationName, operations } from './operations.js'

const requested = Object.fromEntries(operationNames.map((op) => [op, operations[op].code])) as {
  readonly [Op in OperationName]: (typeof operations)[Op]['code']
}

/** Every operation by name, with its number on the wire: those of `operations.ts`, and three that only servers use. */
export const OpCode = { notification: 0, ...requested, createSession: -10, error: -1 } as const

/** The name of an operation. */
export type OpName = keyof typeof OpCode

/** The number of an operation. */
export type OpCode = (typeof OpCode)[OpName]
