/** The version of this package, and that of the Node.js which it needs. */
import { readFileSync } from 'node:fs'

interface Manifest {
  readonly version: string
  readonly engines: { readonly node: string }
}

export const readManifest = (): Manifest =>
  JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8')) as Manifest

export const readOwnVersion = (): string => readManifest().version
