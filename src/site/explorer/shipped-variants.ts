/** The browser's registry of protocol variants: the built-in ones by id, and a user's by file name. */
import type { Variant } from '../../../spec/variants/variant.js'
import { isModelFile } from '../../check/model/model-options.js'
import { shippedVariants, operationVariants } from '../../check/variants/shipped-variants.js'

/** `own-files.ts` adds the user's variant at run time. */
export const variants: Map<string, Variant> = new Map(
  [...shippedVariants, ...operationVariants].map((variant) => [variant.id, variant]),
)

/** The path by which a counterexample file refers to a variant. */
export const fileOf = (name: string): string => (isModelFile(name) ? name : `spec/variants/${name}.ts`)

const baseOf = (file: string): string => file.replace(/^.*[/\\]/, '')

/** The inverse of `fileOf`. A user's file matches by its base name, because a counterexample's path is relative to its own directory. */
export const nameOf = (file: string): string =>
  [...variants.keys()].find((name) => isModelFile(name) && baseOf(name) === baseOf(file)) ??
  /(?:^|\/)spec\/variants\/([\w-]+)\.[jt]s$/.exec(file)?.[1] ??
  file

/** Throws an Error for a variant that the page lacks, because the unchanged spec would give another verdict. */
export function findVariant(name: string | undefined): Variant | undefined {
  const variant = name === undefined ? undefined : variants.get(nameOf(name))
  if (name === undefined || variant !== undefined) return variant
  throw new Error(`the page doesn't have the variant ${name}; pass that file to zoospec explore --variant`)
}
