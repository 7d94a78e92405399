/** Diffs a server's output (`found`) against the spec's (`due`) field by field, for the messages of trace validation and conformance tests. */
import type { ServiceOutput } from '../../../spec/service/service-events.js'
import { nothing } from '../../base/text/changed-part.js'
import { inOrder, isSame } from './compare-outputs.js'
import { formatHex } from '../../core/tree/zxid.js'
import { formatError, formatValue } from './format-event.js'

export interface DifferingField {
  /** `stat.version`; from the output's own record on. */
  readonly path: string
  readonly found: string
  readonly due: string
}

export function differingFields(found: ServiceOutput, due: ServiceOutput): readonly DifferingField[] {
  return differences(recordOf(inOrder(found)), recordOf(inOrder(due)), '')
}

/** One missing name shifts thousands of others in a list of children. */
const maxFormatted = 20

/** `stat.version is 2, not 1`. */
export function formatFields(fields: readonly DifferingField[]): string {
  const first = fields.slice(0, maxFormatted).map(({ path, found, due }) => `${path} is ${found}, not ${due}`)
  return [
    ...first,
    ...(fields.length > maxFormatted ? [`and ${fields.length - maxFormatted} more`] : []),
  ].join(', ')
}

/** The content of an output, without the fields around it. */
function recordOf(output: ServiceOutput): unknown {
  switch (output.type) {
    case 'reply': {
      const { result, err, ...header } = output.reply
      return { ...header, err: formatError(err), ...result }
    }
    case 'notification':
      return output.notification
    case 'connected':
      return output.response
    case 'closed':
      return {}
  }
}

export function differences(found: unknown, due: unknown, path: string): readonly DifferingField[] {
  if (isSame(found, due)) return []
  if (!isRecord(found) || !isRecord(due) || Array.isArray(found) !== Array.isArray(due))
    return [{ path, found: formatField(found), due: formatField(due) }]
  const names = new Set([...Object.keys(due), ...Object.keys(found)])
  return [...names].flatMap((name) =>
    differences(found[name], due[name], path === '' ? name : `${path}.${name}`),
  )
}

export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !(value instanceof Uint8Array)

function formatField(value: unknown): string {
  if (value === undefined) return nothing
  if (typeof value === 'string' && value !== '') return value
  return typeof value === 'bigint' ? formatHex(value) : formatValue(value)
}
