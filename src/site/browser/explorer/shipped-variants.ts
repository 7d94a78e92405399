/** The browser's registry of protocol variants: the built-in ones by id, and a user's by file name. */
import type { Variant } from '../../../../spec/variants/variant.js'
import { shippedVariants, operationVariants } from '../../../check/variants/shipped-variants.js'

/** By id; one of somebody's own by its file's name. */
export const variants: Map<string, Variant> = new Map(
  [...shippedVariants, ...operationVariants].map((variant) => [variant.id, variant]),
)

export const isFile = (name: string): boolean => /\.([cm]?[jt]s|txt)$/.test(name)

/** As counterexamples name it. */
export const fileOf = (name: string): string => (isFile(name) ? name : `spec/variants/${name}.ts`)

const baseOf = (file: string): string => file.replace(/^.*\//, '')

/** The name of a variant that a counterexample names by its file: from its own folder, and not from where the page has it. */
export const nameOf = (file: string): string =>
  [...variants.keys()].find((name) => isFile(name) && baseOf(name) === baseOf(file)) ??
  baseOf(file).replace(/\.\w+$/, '')
