/**
 * An old server drops the fields of transactions and votes that it doesn't know. Apache parses both, and writes them again from
 * the fields of its own version.
 */
import { Random } from '../../base/random/random.js'
import { networkModel } from '../spaces/network-model.js'
import { isFields } from '../values/canonical.js'
import { type ServerEvent, serverIn, type ServerNetwork } from './versions.js'

type Fields = Readonly<Record<string, unknown>>

const specFields = ['zxid', 'request', 'members', 'leader', 'peerEpoch']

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

/** The old version's model. @param isVariant whether its machines may know more fields than the spec's */
export function withDroppedFields(network: ServerNetwork, isVariant: boolean): ServerNetwork {
  let known: ReadonlySet<string> | undefined
  return {
    ...network,
    step(process, local, event) {
      // The step sees the new fields, so that `from` can describe a reaction to them.
      const step = network.step(process, local, event)
      const found = new Set<string>()
      // After a rollback, the disk has the new version's transactions.
      mapWithin(event.type === 'START' ? serverIn(local) : event, (record) => {
        for (const name of Object.keys(record)) if (!specFields.includes(name)) found.add(name)
        return record
      })
      if (step === null || found.size === 0) return step
      known ??= isVariant ? findKnownFields(network) : new Set()
      const isKept = ([name]: readonly [string, unknown]) => !found.has(name) || known!.has(name)
      const drop = (record: Fields) => Object.fromEntries(Object.entries(record).filter(isKept))
      return { ...step, local: mapWithin(step.local, drop), sends: mapWithin(step.sends, drop) }
    },
  }
}

const probe = { walks: 40, steps: 150 }

/** The fields that a version sends or asks for, in seeded walks of its own servers. Every second walk has no fault. */
function findKnownFields(network: ServerNetwork): ReadonlySet<string> {
  const known = new Set<string>()
  function watch(record: Fields): Fields {
    for (const name of Object.keys(record)) known.add(name)
    return new Proxy(record, {
      get: (target, name) => (known.add(String(name)), Reflect.get(target, name)),
      has: (target, name) => (known.add(String(name)), Reflect.has(target, name)),
    })
  }
  const model = networkModel({
    ...network,
    step: (process, local, event: ServerEvent) => network.step(process, local, mapWithin(event, watch)),
  })
  const random = new Random(1)
  for (let walk = 0; walk < probe.walks; walk++) {
    let state = model.initial()[0]!
    for (let step = 0; step < probe.steps; step++) {
      const from = state
      const actions = model
        .actions(from)
        .filter((action) => walk % 2 === 1 || !model.goal?.isFault?.(action, from))
      if (actions.length === 0) break
      state = model.next(from, random.pick(actions))
    }
  }
  return known
}
