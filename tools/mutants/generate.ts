/** Generates mutants of a folder's built files with Stryker's mutators: the mistakes that nobody thought of. */
import { readdirSync, readFileSync } from 'node:fs'
import { SourceMap, type SourceMapPayload } from 'node:module'
import { join } from 'node:path'
import { Instrumenter } from '@stryker-mutator/instrumenter'
import { Random } from '../../src/base/random/random.js'
import { root } from '../checkout.js'
import { pathOfCore } from '../test-runner/folder-coverage.js'
import type { Mutant } from './mutant.js'

type Logger = ConstructorParameters<typeof Instrumenter>[0]
const silent = new Proxy({} as Logger, { get: () => () => false })

/** Strings are mostly messages, which the spec leaves open. An emptied name of a state or event fails at the first step. */
const excludedMutations = ['StringLiteral']

/** A transition's `meta` names its rule for diagrams, and changes no behaviour. */
const metaIgnorer = {
  shouldIgnore(path: object): string | undefined {
    const { node } = path as { readonly node: { readonly type: string; readonly key?: { name?: string } } }
    return node.type === 'ObjectProperty' && node.key?.name === 'meta' ? 'no behaviour' : undefined
  },
}

/** @returns all mutants of a core folder, in the order of files and lines */
export async function generateMutants(folder: string): Promise<readonly Mutant[]> {
  const files = readdirSync(join(root, 'src', pathOfCore(folder)), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => `src/${pathOfCore(folder)}/${name}`)
    .sort()
  return (await Promise.all(files.map(mutateFile))).flat()
}

async function mutateFile(file: string): Promise<readonly Mutant[]> {
  const name = join(root, 'dist', file.replace(/\.ts$/, '.js'))
  const content = readFileSync(name, 'utf8')
  const sourceMap = new SourceMap(JSON.parse(readFileSync(`${name}.map`, 'utf8')) as SourceMapPayload)
  const lineStarts = [0, ...[...content.matchAll(/\n/g)].map(({ index }) => index + 1)]
  const offsetOf = ({ line, column }: { line: number; column: number }) => lineStarts[line]! + column
  const { mutants } = await new Instrumenter(silent).instrument([{ name, content, mutate: true }], {
    plugins: null,
    legacyDecorators: false,
    excludedMutations,
    ignorers: [metaIgnorer],
  })
  return mutants
    .filter(({ status }) => status !== 'Ignored')
    .map(({ id, location: { start, end }, replacement, mutatorName }): Mutant => {
      const source = sourceMap.findEntry(start.line, start.column)
      const offset = offsetOf(start)
      // Stryker replaces nodes of the syntax tree. As text, a changed operator could bind differently.
      const replace = mutatorName === 'LogicalOperator' ? `(${replacement})` : replacement
      return {
        id: `${file}:${'originalLine' in source ? source.originalLine + 1 : 0}#${id}`,
        file,
        offset,
        find: content.slice(offset, offsetOf(end)),
        replace,
        rules: [],
      }
    })
}

/** @returns `count` of the mutants, chosen by the seed, in their order */
export function sampleMutants(mutants: readonly Mutant[], count: number, seed: number): readonly Mutant[] {
  const random = new Random(seed)
  let wanted = count
  return mutants.filter((_, at) => random.below(mutants.length - at) < wanted && wanted-- > 0)
}
