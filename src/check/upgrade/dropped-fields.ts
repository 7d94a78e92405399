/**
 * An old server drops the fields of transactions and votes that it doesn't know. Apache parses both, and writes them again from
 * the fields of its own version.
 */
import type { Variant } from '../../../spec/variants/variant.js'
import { isFields } from '../values/canonical.js'
import { serverIn, type ServerNetwork } from './versions.js'

type Fields = Readonly<Record<string, unknown>>

/** The fields of a transaction or a vote that the spec doesn't have. */
function addedTo(record: Fields): readonly string[] {
  const ofSpec = 'request' in record ? ['zxid', 'request', 'members'] : ['zxid', 'leader', 'peerEpoch']
  return Object.keys(record).filter((name) => !ofSpec.includes(name))
}

/** Whether a value is a transaction or a vote. */
const isRecord = (value: unknown): value is Fields =>
  isFields(value) && 'zxid' in value && ('request' in value || ('leader' in value && 'peerEpoch' in value))

/** Replaces each transaction and vote within plain data. Unchanged parts keep their identity. */
function mapRecords<Value>(value: Value, replace: (record: Fields) => Fields): Value {
  if (isRecord(value)) return replace(value) as Value
  return mapWithin(value, replace)
}

/** The same for the parts of a value. A packet may have the fields of a transaction, and still isn't one. */
function mapWithin<Value>(value: Value, replace: (record: Fields) => Fields): Value {
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value)
  const parts = entries.map(([key, part]) =>
    key === 'message' || key === 'packet' ? mapWithin(part, replace) : mapRecords(part, replace),
  )
  if (parts.every((part, at) => part === entries[at]![1])) return value
  return (
    Array.isArray(value) ? parts : Object.fromEntries(entries.map(([key], at) => [key, parts[at]]))
  ) as Value
}

/** A variant's machines copy every field, so only its `keeps` can tell which ones it knows. */
export const keepsField = (version: Variant | undefined, name: string): boolean =>
  version?.keeps?.includes(name) ?? false

/** The old version's model. */
export function withDroppedFields(network: ServerNetwork, version: Variant | undefined): ServerNetwork {
  return {
    ...network,
    step(process, local, event) {
      // The step sees the new fields, so that `from` can describe a reaction to them.
      const step = network.step(process, local, event)
      const unknown = new Set<string>()
      // After a rollback, the disk has the new version's transactions.
      mapWithin(event.type === 'START' ? serverIn(local) : event, (record) => {
        for (const name of addedTo(record)) if (!keepsField(version, name)) unknown.add(name)
        return record
      })
      if (step === null || unknown.size === 0) return step
      const drop = (record: Fields): Fields =>
        Object.fromEntries(Object.entries(record).filter(([name]) => !unknown.has(name)))
      return { ...step, local: mapWithin(step.local, drop), sends: mapWithin(step.sends, drop) }
    },
  }
}
