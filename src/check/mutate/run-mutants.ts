/** The main loop of `zoospec mutate`: model-checks each mutant of the spec, and compares the survivors with the list in `survivors.ts`. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { Survivor } from './survivors.js'
import { InputError } from '../model/input-error.js'
import type { SpecMutant } from './mutants.js'

export interface MutantVerdict {
  /** The violated rule, or the error that it caused; null if it survives. */
  readonly killedBy: string | null
  /** Whether any state differs from the spec. True for a killed mutant. */
  readonly isExercised: boolean
  readonly states: number
  readonly seconds: number
}

/** Checks the spec with a mutant in place. */
export type CheckMutant = (variant: Variant, signal: AbortSignal, id: string) => Promise<MutantVerdict>

export interface MutantRow {
  readonly mutant: SpecMutant
  readonly verdict: MutantVerdict
  /** Its entry in the list of survivors, if there is one. */
  readonly survivor?: Survivor
}

export interface MutationReport {
  readonly rows: readonly MutantRow[]
  /** Survivors without a reason. */
  readonly unexcused: readonly MutantRow[]
  /** Entries of the list that are out of date, and why. */
  readonly stale: readonly { readonly survivor: Survivor; readonly why: string }[]
  /** Whether every mutant was checked. */
  readonly isWhole: boolean
}

/** @param all every mutant that exists: entries of the list for other ones are out of date */
export async function runMutants(
  mutants: readonly SpecMutant[],
  all: readonly SpecMutant[],
  survivors: readonly Survivor[],
  check: CheckMutant,
  onRow: (row: MutantRow, left: number) => void,
  signal: AbortSignal,
): Promise<MutationReport> {
  const excuses = new Map(survivors.map((survivor) => [survivor.mutant, survivor]))
  const rows: MutantRow[] = []
  for (const mutant of mutants) {
    if (signal.aborted) break
    const verdict = await verdictOf(mutant, check, signal)
    // An interrupted check hasn't shown that the mutant survives.
    if (signal.aborted && verdict.killedBy === null) break
    const survivor = excuses.get(mutant.id)
    const row = { mutant, verdict, ...(survivor === undefined ? {} : { survivor }) }
    rows.push(row)
    onRow(row, mutants.length - rows.length)
  }
  const known = new Set(all.map(({ id }) => id))
  const killed = new Map(
    rows.flatMap(({ mutant, verdict }) => (verdict.killedBy === null ? [] : [[mutant.id, verdict.killedBy]])),
  )
  const stale = survivors.flatMap((survivor) => {
    const by = killed.get(survivor.mutant)
    if (by !== undefined) return [{ survivor, why: `it is killed by ${by}` }]
    return known.has(survivor.mutant) ? [] : [{ survivor, why: 'there is no such mutant' }]
  })
  return {
    rows,
    unexcused: rows.filter(({ verdict, survivor }) => verdict.killedBy === null && survivor === undefined),
    stale,
    isWhole: rows.length === mutants.length,
  }
}

/** A mutant that can't run counts as killed. */
async function verdictOf(
  { id, variant }: SpecMutant,
  check: CheckMutant,
  signal: AbortSignal,
): Promise<MutantVerdict> {
  try {
    return await check(variant, signal, id)
  } catch (error) {
    if (signal.aborted || error instanceof InputError) throw error
    const message = error instanceof Error ? error.message : String(error)
    return { killedBy: `error: ${message.split('\n')[0] ?? ''}`, isExercised: true, states: 0, seconds: 0 }
  }
}
