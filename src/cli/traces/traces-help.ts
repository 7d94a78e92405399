/** Flags and help of `zoospec traces`. */
import type { ModelOption } from '../../check/model/model-options.js'
import { systems } from '../../check/systems/systems-table.js'
import { boundFlags } from '../check/check-help.js'
import { type Flag, formatHelp } from '../usage.js'

const own = {
  model: { value: 'NAME', about: 'the model to walk' },
  variant: { value: 'FILE', about: 'walk this variant of the protocol' },
  count: { value: 'N', about: 'number of walks (default 100)' },
  steps: { value: 'N', about: 'maximum steps of a walk (default 30)' },
  seed: { value: 'N', about: 'seed of the random steps (default 1)' },
  states: { value: 'N', about: 'explore N states to find every kind of step (default 50000)' },
  format: {
    value: 'NAME',
    about: 'ndjson: a line for each step; itf: a file for each walk (default ndjson)',
  },
  out: { value: 'PATH', about: 'a file for ndjson (default: print it), a folder for itf' },
} satisfies Record<string, Flag>

export function tracesFlags(models: readonly ModelOption[]): Readonly<Record<string, Flag>> {
  return { ...boundFlags(models), ...own }
}

export const tracesHelp = formatHelp(
  'traces --model NAME [--count N] [--seed N] [--format itf|ndjson] [--out PATH] [--BOUND N ...]',
  `Writes walks of the spec, to test an implementation in any language: for each step, the event and the state after it.
The first walks cover every kind of step found near the initial state; the others are random. Models: ${systems.map(({ name }) => name).join(', ')}.`,
  tracesFlags(systems),
)
