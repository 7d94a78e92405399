/** The browser's registry of protocol variants: the built-in ones by id, and a user's by file name. */
import type { Variant } from '../../../../spec/variants/variant.js'
import { shippedVariants, operationVariants } from '../../../check/variants/shipped-variants.js'

/** `own-variant.ts` adds the user's variant at run time. */
export const variants: Map<string, Variant> = new Map(
  [...shippedVariants, ...operationVariants].map((variant) => [variant.id, variant]),
)

export const isFile = (name: string): boolean => /\.([cm]?[jt]s|txt)$/.test(name)

/** The path by which a counterexample file refers to a variant. */
export const fileOf = (name: string): string => (isFile(name) ? name : `spec/variants/${name}.ts`)

const baseOf = (file: string): string => file.replace(/^.*\//, '')

/** The inverse of `fileOf`. It compares base names only, because a counterexample's path is relative to its own folder. */
export const nameOf = (file: string): string =>
  [...variants.keys()].find((name) => isFile(name) && baseOf(name) === baseOf(file)) ??
  baseOf(file).replace(/\.\w+$/, '')
