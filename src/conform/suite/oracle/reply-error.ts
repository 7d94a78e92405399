/** Extracts a reply's error code for the test oracle. A failed multi has it in one of its results instead of the header. */
import type { ServiceOutput } from '../../../../spec/service/service-events.js'
import { ErrorCode, type Reply } from '../../../../spec/vocabulary/index.js'

export function errorIn({ err, result }: Reply): number {
  const parts = result?.op === 'multi' ? result.results : []
  return parts.map((each) => (each.op === 'error' ? each.err : 0)).find((each) => each !== 0) ?? err
}

export function errorOfPart({ result }: Reply, part: number): number {
  const own = result?.op === 'multi' ? result.results[part] : undefined
  return own?.op === 'error' ? own.err : ErrorCode.Ok
}

export const replyAmong = (outputs: readonly ServiceOutput[]): Reply | undefined =>
  outputs.find((each) => each.type === 'reply')?.reply

export const hasError = (outputs: readonly ServiceOutput[]): boolean =>
  outputs.some((each) => each.type === 'reply' && errorIn(each.reply) !== ErrorCode.Ok)
