/** Loads one side of `zoospec diff`: the unchanged spec, a user's variant of it, or another built checkout. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import type { AnyStateMachine } from 'xstate'
import { varied, type Variant } from '../../../spec/variants/variant.js'
import { machines as own, type RegisteredMachine } from '../../diagram/machines.js'
import { readRules, type Rule, rules } from '../../base/io/read-rules.js'
import { InputError } from '../model/input-error.js'
import type { Version } from '../diff/spec-version.js'
import { loadVariant } from './variant-file.js'

/** Loads the version named on the command line. Throws an {@link InputError}. */
export async function loadVersion(name: string): Promise<Version> {
  if (name === 'spec') return ownVersion(name)
  if (existsSync(name) && statSync(name).isDirectory()) return loadBuilt(name)
  if (!existsSync(name) && !/\.[mc]?[jt]s$/.test(name))
    throw new InputError(`${name}: expected spec, a variant's file, or the folder of a built checkout`)
  return ownVersion(name, await loadVariant(name))
}

/** This package's spec, unchanged or with a variant. */
export function ownVersion(name: string, variant?: Variant): Version {
  const spec = { name, rules: textsOf(rules()), files: ownFiles() }
  if (variant === undefined) return { ...spec, about: 'the unchanged spec', machines: ofSpec(own) }
  const machines = ofSpec(own).map((machine) => varied(machine, variant))
  return { ...spec, about: `${variant.id}: ${variant.title}`, machines, variant }
}

async function loadBuilt(folder: string): Promise<Version> {
  const built = [join(folder, 'dist'), folder].find((each) =>
    existsSync(join(each, 'src/diagram/machines.js')),
  )
  if (built === undefined)
    throw new InputError(
      `${folder}: no built checkout found (dist/src/diagram/machines.js); run npm run build there`,
    )
  const file = pathToFileURL(resolve(built, 'src/diagram/machines.js')).href
  const { machines } = (await import(file)) as { machines: readonly RegisteredMachine[] }
  return {
    name: folder,
    about: `the checkout ${basename(resolve(folder))}`,
    machines: ofSpec(machines),
    rules: textsOf(
      readRules([join(built, '..'), built].find((each) => existsSync(join(each, 'spec'))) ?? built),
    ),
    files: filesIn(join(built, 'spec')),
    built,
  }
}

const ofSpec = (machines: readonly RegisteredMachine[]): readonly AnyStateMachine[] =>
  machines.filter(({ layer }) => layer === 'spec').map(({ machine }) => machine)

/** The built files of the spec, without variants. */
function filesIn(folder: string): ReadonlyMap<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  const built = names.filter((name) => name.endsWith('.js') && !name.startsWith('variants'))
  return new Map(built.map((name) => [`spec/${name}`, readFileSync(join(folder, name), 'utf8')]))
}

const ownFiles = () => filesIn(fileURLToPath(new URL('../../../spec', import.meta.url)))

const textsOf = (all: ReadonlyMap<string, Rule>): ReadonlyMap<string, string> =>
  new Map([...all].map(([id, { text }]) => [id, text]))
