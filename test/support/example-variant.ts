/** The examples of `docs/examples`, loaded as `zoospec check --variant` loads them. */
import type { Variant } from '../../spec/variants/variant.js'
import { loadVariant } from '../../src/check/io/variant-file.js'

export const exampleFile = (name: string): string => `docs/examples/${name}.ts`
export const exampleVariant = (name: string): Promise<Variant> => loadVariant(exampleFile(name))
