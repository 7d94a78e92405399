/** The JSON calls, answers and events between the client suite and the adapter of a library ([format](../../../docs/testing-a-client.md)). */
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { formatError } from '../../compare/traces/format-event.js'

interface PathArgument {
  readonly path: string
}

/** A part of `multi`. */
export type MultiPart = PathArgument &
  (
    | { readonly op: 'create'; readonly data: string }
    | { readonly op: 'setData'; readonly data: string; readonly version: number }
    | { readonly op: 'delete' | 'check'; readonly version: number }
  )

/** The calls that need a request. Adapters ignore unknown fields, so each optional feature has an `op` of its own. */
export type RequestCall =
  | (PathArgument &
      (
        | { readonly op: 'create' | 'createSequential'; readonly data: string; readonly ephemeral: boolean }
        | { readonly op: 'delete' | 'stat' | 'removeWatches' }
        | { readonly op: 'exists' | 'getData' | 'getChildren'; readonly watch: boolean }
        | { readonly op: 'setData'; readonly data: string }
        | { readonly op: 'setDataIf'; readonly data: string; readonly version: number }
        | { readonly op: 'deleteIf'; readonly version: number }
        | { readonly op: 'addWatch'; readonly recursive: boolean }
      ))
  | { readonly op: 'multi'; readonly ops: readonly MultiPart[] }

export type Call =
  | RequestCall
  | { readonly op: 'close' }
  /** Asks whether the library accepts a chroot behind its servers. */
  | { readonly op: 'chroot' }
  /** A dummy call that no adapter implements. It tests whether the adapter can read long lines, without the library. */
  | { readonly op: 'padding'; readonly padding: string }

/** The error is ZooKeeper's code, or text where the client has no code for it. */
export type Answer =
  | { readonly type: 'result'; readonly result: unknown }
  | { readonly type: 'error'; readonly error: unknown }

/** An answer or event that the adapter has printed. `at` is by `performance.now()`; `date` is by the clock of transactions. */
export type AdapterOutput = (
  | { readonly type: 'answer'; readonly id: number; readonly answer: Answer }
  | { readonly type: 'event'; readonly event: string; readonly path: string }
  | { readonly type: 'state'; readonly state: string }
) & { readonly at: number; readonly date: number }

/** The name of an error, for reports. */
export const errorOf = ({ error }: Extract<Answer, { readonly type: 'error' }>): string =>
  typeof error === 'number' ? formatError(error) : String(error)

export const isUnsupported = (answer: Answer | undefined): boolean =>
  answer?.type === 'error' && answer.error === 'unsupported'

/** The errors of a call whose connection is lost. Apache's C client reports OperationTimeout if its own read timeout ended it. */
export const lossErrors: readonly unknown[] = [ErrorCode.ConnectionLoss, ErrorCode.OperationTimeout]

/** Whether the client reports that it has lost the call's connection. */
export const isLost = (answer: Answer): boolean =>
  answer.type === 'error' && lossErrors.includes(answer.error)

export const create = (path: string, data = '', ephemeral = false): Call => ({
  op: 'create',
  path,
  data,
  ephemeral,
})
export const getData = (path: string, watch = false): Call => ({ op: 'getData', path, watch })
export const getChildren = (path: string, watch = false): Call => ({ op: 'getChildren', path, watch })
export const exists = (path: string, watch = false): Call => ({ op: 'exists', path, watch })
