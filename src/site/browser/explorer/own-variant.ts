/** Dynamically imports the user's protocol variant in the browser. The local web server of `zoospec explore --variant` serves it as a module. */
import type { Variant } from '../../../../spec/variants/variant.js'
import { changedMachines, modelsFor } from '../../../check/model/model-options.js'
import { builtInModels } from '../../../check/models/built-in-models.js'
import { type Setup, usualSetup } from './setup.js'
import { isFile, variants } from './shipped-variants.js'

/** Registers the user's variant by its file name. Does nothing for a built-in one, or if the web server has no such module. */
export async function loadVariant(name: string | null): Promise<void> {
  if (name === null || !isFile(name) || variants.has(name)) return
  const { file, variant } = await importOwn<{ variant: Variant }>()
  if (variant !== undefined) variants.set(file, variant)
}

/** The exports of the user's module; none if the web server doesn't have one. */
export async function importOwn<Exports>(): Promise<{ file: string } & Partial<Exports>> {
  const module = new URL('modules/own.js', location.href).href
  return (await fetch(module)).ok ? import(module) : ({} as never)
}

/** The explorer's setup for a variant: its declared bounds, and a model that runs the machines it changes. Null if unknown. */
export function setupOf(name: string): Setup | null {
  const variant = variants.get(name)
  if (variant === undefined) return null
  const { model: named, ...given } = variant.bounds as Readonly<Record<string, number | boolean | string>>
  const [shown] = modelsFor(builtInModels, changedMachines(variant), Object.keys(given))
  const usual = usualSetup(typeof named === 'string' ? named : (shown?.name ?? 'ensemble'))
  return { ...usual, bounds: { ...usual.bounds, ...(given as Setup['bounds']) }, variant: name }
}
