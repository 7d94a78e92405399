/**
 * A mutant: one small, realistic mistake in the implementation, as a textual patch of a built file. This file defines and
 * applies them; `list/` has the mistakes.
 */

/** One mistake. */
export interface Mutant {
  /** Short, unique, and descriptive: `delete-ignores-version`. */
  readonly id: string
  /** The source file, relative to the checkout: `src/core/tree/prepare.ts`. */
  readonly file: string
  /** Text that occurs exactly once in the built file, which has no types. */
  readonly find: string
  /** Where `find` begins in the built file. A generated mutant has this, so its text needn't be unique. */
  readonly offset?: number
  readonly replace: string
  /** The rules that it breaks. */
  readonly rules: readonly string[]
  /** The tests for it, as globs; by default the comparison and the scenarios. */
  readonly tests?: readonly string[]
  /** Set if nobody can observe it from outside, with the reason. */
  readonly survives?: string
  /** Set if our own tests notice it, but no client of any server can, with the reason. For `--conform`. */
  readonly unseen?: string
}

/** A mutant for `--conform`: one that clients can't notice may survive. */
export function asClientsSee(mutant: Mutant): Mutant {
  const survives = mutant.unseen ?? mutant.survives
  return survives === undefined ? mutant : { ...mutant, survives }
}

/** A mutant for `--model`. Its reason to survive is about its own tests, so it doesn't excuse a model test. */
export function withoutExcuse(mutant: Mutant): Mutant {
  const { id, file, find, replace, rules } = mutant
  return { id, file, find, replace, rules }
}

/** Some patches are listed twice, for different tests. @returns the first of each */
export function distinctMutants(mutants: readonly Mutant[]): readonly Mutant[] {
  const isSame = (a: Mutant, b: Mutant) => a.file === b.file && a.find === b.find && a.replace === b.replace
  return mutants.filter((mutant) => mutants.find((other) => isSame(mutant, other)) === mutant)
}

/** A patch that no longer matches the code. */
export class MutantError extends Error {
  override readonly name = 'MutantError'
}

/** The built file of a source file: `src/a.ts` is `dist/src/a.js`. */
export function builtFile(mutant: Mutant): string {
  return `dist/${mutant.file.replace(/\.ts$/, '.js')}`
}

/**
 * The mutated text.
 * @throws MutantError when the text to replace isn't there exactly once, or the replacement changes nothing.
 */
export function applyMutant(mutant: Mutant, text: string): string {
  const { offset } = mutant
  if (offset !== undefined)
    return text.slice(0, offset) + mutant.replace + text.slice(offset + mutant.find.length)
  const places = bare(text).split(mutant.find).length - 1
  if (places !== 1) {
    throw new MutantError(
      `mutant ${mutant.id}: ${JSON.stringify(mutant.find)} occurs ${places} times in ${builtFile(mutant)}, not once; ` +
        `update its patch in tools/mutants/list/`,
    )
  }
  if (mutant.find === mutant.replace) throw new MutantError(`mutant ${mutant.id} changes nothing`)
  return bare(text).replace(mutant.find, () => mutant.replace)
}

/** Removes the rule ids at the ends of lines: patches match the code, not its comments. */
function bare(text: string): string {
  return text.replace(/ *\/\/ [A-Z]+-\d+\b.*$/gm, '')
}
