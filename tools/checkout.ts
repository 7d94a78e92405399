/** Paths of a checkout: variants, counterexamples, walks. */
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The checkout: three folders up from the compiled file. */
export const root = fileURLToPath(new URL('../../', import.meta.url))
export const sourceFolder = join(root, 'spec/variants')
/** Counterexamples of known bugs, each a scenario and a picture. */
export const bugFolder = join(root, 'docs/bugs')
/** Counterexamples that Apache's servers also show. */
export const findingFolder = join(root, 'docs/findings')
/** Paths without a violation, for readers. */
export const walkFolder = join(root, 'docs/walks')

/** Whether a path, from the checkout, is one that other runs create and delete at any time. A copy of `dist` must leave these out. */
export const isTemporary = (path: string): boolean =>
  /^dist.(run-|mutant-|\.tsconfig-|\.compile-cache)/.test(path)

/** A variant's file, as in a command line. */
export const variantFile = (id: string): string => `spec/variants/${id}.ts`
