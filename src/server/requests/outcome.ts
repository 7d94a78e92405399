/** The results of requests, as the pipeline passes them to clients. */
import { ErrorCode, type Result, OpCode } from '../../../spec/vocabulary/index.js'
import type { Answer } from '../../core/tree/data-tree.js'

/** A request's result. */
export interface Outcome {
  readonly err: number
  readonly result?: Result | undefined
}

const success = (result: Result): Outcome => ({ err: ErrorCode.Ok, result })

/** Successful requests whose reply has no data. */
export const done = {
  closeSession: success({ op: 'closeSession' }),
  addWatch: success({ op: 'addWatch' }),
  setWatches: success({ op: 'setWatches' }),
  setWatches2: success({ op: 'setWatches2' }),
  checkWatches: success({ op: 'checkWatches' }),
  removeWatches: success({ op: 'removeWatches' }),
  ping: success({ op: 'ping' }),
}

/** Converts the tree's result of a read or a transaction. */
export function outcomeOf(answer: Answer): Outcome {
  return answer.op === 'error' ? { err: answer.err } : success(answer)
}

/** The fixed result of a malformed request. The values below are those that Apache returns. */
export interface MalformedOutcome extends Outcome {
  /** Whether the failed write is still logged as an error transaction, with a zxid. */
  readonly takesZxid: boolean
}

const marshalling: MalformedOutcome = { err: ErrorCode.MarshallingError, takesZxid: true }
const badArguments: MalformedOutcome = { err: ErrorCode.BadArguments, takesZxid: true }
const withoutZxid: MalformedOutcome = { err: ErrorCode.MarshallingError, takesZxid: false }

const nullPaths: ReadonlyMap<number, MalformedOutcome> = new Map<number, MalformedOutcome>([
  [OpCode.setData, badArguments],
  [OpCode.setACL, badArguments],
  [OpCode.check, badArguments],
  [OpCode.sync, { err: ErrorCode.Ok, result: { op: 'sync', path: null }, takesZxid: false }],
  [OpCode.addWatch, { err: ErrorCode.Ok, result: { op: 'addWatch' }, takesZxid: false }],
  [OpCode.removeWatches, { err: ErrorCode.NoWatcher, takesZxid: false }],
  [OpCode.multi, withoutZxid],
])

/** The result of a request that can't be decoded, or whose path is null (WIRE-42, WIRE-45, WIRE-56, SERVICE-39). */
export function malformedOutcome(type: number, isPathNull: boolean): MalformedOutcome {
  if (isPathNull) return nullPaths.get(type) ?? marshalling
  return type === OpCode.reconfig ? withoutZxid : marshalling
}
