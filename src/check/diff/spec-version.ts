/** One side of `zoospec diff`: the machines, rules and files of the spec, of a user's variant of it, or of another checkout. */
import type { AnyStateMachine } from 'xstate'
import type { Variant } from '../../../spec/variants/variant.js'

export interface Version {
  /** As given on the command line. */
  readonly name: string
  /** A description in one line. */
  readonly about: string
  readonly machines: readonly AnyStateMachine[]
  /** The rules' texts by their ids. */
  readonly rules: ReadonlyMap<string, string>
  readonly variant?: Variant
  /** The built folder, when it is another checkout's. */
  readonly built?: string
  /** The built files below `spec/`, by name. */
  readonly files: ReadonlyMap<string, string>
}

/** The files that differ between two checkouts: functions with the same source may call others that changed. */
export function differingFiles(before: Version, after: Version): readonly string[] {
  if (before.built === after.built) return []
  const names = new Set([...before.files.keys(), ...after.files.keys()])
  return [...names].filter((name) => before.files.get(name) !== after.files.get(name)).sort()
}
