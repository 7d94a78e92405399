/** Encodes the state explorer's model and path in the URL fragment, and parses them back, so that a link reproduces the path. */
import { type Setup, builtInModelOf, usualSetup } from './setup.js'

export interface Address {
  readonly setup: Setup
  /** Which of the model's first states the path begins with. */
  readonly start: number
  readonly choices: readonly number[]
  /** The step that is shown. */
  readonly at: number
  /** A counterexample's file, instead of the other fields. */
  readonly file?: string
}

/** Omits default bounds. */
export function writeAddress({ setup, start, choices, at }: Address): string {
  const usual = usualSetup(setup.model)
  const fields = new URLSearchParams({ model: setup.model })
  for (const [name, value] of Object.entries(setup.bounds))
    if (value !== usual.bounds[name]) fields.set(name, String(value))
  if (setup.variant !== null) fields.set('variant', setup.variant)
  if (start !== 0) fields.set('start', String(start))
  if (choices.length > 0) fields.set('path', choices.join('.'))
  if (at !== choices.length) fields.set('at', String(at))
  return `#${fields.toString()}`
}

/** Ignores invalid fields, because users can type anything. */
export function readAddress(hash: string): Address {
  const fields = new URLSearchParams(hash.replace(/^#/, ''))
  const setup = usualSetup(fields.get('model') ?? 'ensemble')
  const known = builtInModelOf(setup.model).bounds
  const bounds = Object.entries(setup.bounds).map(([name, usual]) => {
    const given = fields.get(name)
    if (given === null) return [name, usual]
    if (typeof usual === 'boolean') return [name, given === 'true']
    return [name, within(Number(given), known[name]?.min ?? 0, known[name]?.max ?? 99, usual)]
  })
  const choices = (fields.get('path') ?? '')
    .split('.')
    .filter((text) => /^\d+$/.test(text))
    .map(Number)
  const file = fields.get('file')
  return {
    setup: {
      ...setup,
      bounds: Object.fromEntries(bounds) as Setup['bounds'],
      variant: fields.get('variant'),
    },
    start: within(Number(fields.get('start')), 0, Infinity, 0),
    choices,
    at: within(Number(fields.get('at') ?? choices.length), 0, choices.length, choices.length),
    ...(file === null ? {} : { file }),
  }
}

const within = (value: number, min: number, max: number, usual: number): number =>
  Number.isInteger(value) && value >= min && value <= max ? value : usual
