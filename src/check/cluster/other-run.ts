/** Compares the model, flags and files of two processes of `check --cluster`, so that the coordinator can reject a mismatch. */
import { type Identity, changedFiles } from '../engine/checkpoint-format.js'
import type { ModelRequest } from '../model/counterexample.js'

interface Start {
  readonly identity: Identity
  /** Whether it writes checkpoints. */
  readonly saves: boolean
}

/** How a process differs from the first one; undefined if they explore the same. */
export function whyOtherStart(found: Start, expected: Start): string | undefined {
  const [has, wants] = [factsOf(found), factsOf(expected)]
  const names = [...new Set([...Object.keys(wants), ...Object.keys(has)])]
  const differences = names
    .filter((name) => has[name] !== wants[name])
    .map((name) => `${name} is ${has[name] ?? 'missing'}, there ${wants[name] ?? 'missing'}`)
  const files = changedFiles(found.identity.files, expected.identity.files)
  if (files.length > 0) differences.push(`the contents of ${files.join(', ')} differ`)
  return differences.length === 0 ? undefined : differences.join('; ')
}

function factsOf({ identity, saves }: Start): Readonly<Record<string, string>> {
  const { request, space, reductions, fingerprintBits } = identity
  const { bounds, ...others }: ModelRequest = request
  const flags = Object.entries({ ...others, ...bounds }).filter(([, value]) => value !== undefined)
  return {
    ...Object.fromEntries(flags.map(([name, value]) => [name, textOf(value)])),
    // `space` reads like "ensemble, 12 slots, 3 parts". Reversing each item gives a name and a value.
    ...Object.fromEntries(space.split(', ').map((fact) => fact.split(' ').reverse() as [string, string])),
    reductions: reductions.join(', ') || 'none',
    'fingerprint bits': String(fingerprintBits),
    '--checkpoint': saves ? 'on' : 'off',
  }
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value))
