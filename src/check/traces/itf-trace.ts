/**
 * Writes a trace in the Informal Trace Format of Apalache and Quint, with `mbt::actionTaken` and `mbt::nondetPicks` for
 * drivers of model-based tests. The format has no null, so such fields are left out.
 */
import type { TracedState } from './spec-trace.js'

interface TraceSource {
  /** What it is a trace of, and how to make it again. */
  readonly source: string
  readonly description: string
}

const unit = { '#tup': [] }

export function itfOf(states: readonly TracedState[], { source, description }: TraceSource): unknown {
  // Every state lists the parameters of all events, as `Some` or `None`.
  const picked = new Set(
    states.flatMap(({ event }) => Object.keys(event ?? {}).filter((key) => key !== 'name')),
  )
  const named = [...new Set(states.flatMap(({ state }) => Object.keys(state)))]
  const vars = [...named, 'outputs', 'mbt::actionTaken', 'mbt::nondetPicks']
  return {
    '#meta': { format: 'ITF', source, description },
    vars,
    states: states.map(({ event, text, rules, outputs, state }, index) => ({
      '#meta': { index, text, rules },
      ...Object.fromEntries(named.map((name) => [name, valueOf(state[name])])),
      outputs: valueOf(outputs),
      'mbt::actionTaken': event?.name ?? 'init',
      'mbt::nondetPicks': Object.fromEntries([...picked].map((name) => [name, pickOf(event?.[name])])),
    })),
  }
}

function pickOf(value: unknown): unknown {
  return value === undefined || value === null
    ? { tag: 'None', value: unit }
    : { tag: 'Some', value: valueOf(value) }
}

function valueOf(value: unknown): unknown {
  if (value === undefined || value === null) return unit
  if (typeof value === 'number' || typeof value === 'bigint') return { '#bigint': String(value) }
  if (typeof value !== 'object') return value
  if (Array.isArray(value)) return value.map(valueOf)
  if (value instanceof Uint8Array) return Array.from(value, valueOf)
  const fields = Object.entries(value).filter(([, field]) => field !== null && field !== undefined)
  return Object.fromEntries(fields.map(([name, field]) => [name, valueOf(field)]))
}
