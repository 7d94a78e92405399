/** The results of requests, as the pipeline passes them to clients. */
import { ErrorCode, type Result } from '../../../spec/vocabulary/index.js'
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

/** What the tree has answered to a read or a transaction. */
export function outcomeOf(answer: Answer): Outcome {
  return answer.op === 'error' ? { err: answer.err } : success(answer)
}
