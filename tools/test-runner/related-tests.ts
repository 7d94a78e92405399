/** The tests that `npm run watch` runs for a saved file. */
import { basename, dirname, join } from 'node:path/posix'
import { isTest, setOf } from './test-files.js'

/** For each module, the modules that it imports. */
export type Imports = ReadonlyMap<string, readonly string[]>

export const parseImports = (path: string, source: string): readonly string[] =>
  [...source.matchAll(/(?:from |import ?\(?)'(\.[^']*)\.js'/g)].map(([, name]) =>
    join(dirname(path), `${name}.ts`),
  )

/** Tests that no import leads to: a saved path, and the beginning of their paths. */
const byPlace: readonly (readonly [RegExp, string])[] = [
  [/^(?:spec|src\/core)\/(\w+)\/.*\.ts$/, 'test/model/$1.test.ts'],
  [/^spec\/.*\.md$/, 'test/tools/traceability/'],
  [/^spec\/.*\/(?:scenarios|cases)\/.*/, 'test/compare/scenario/'],
  [/^(?!spec\/).*\.md$/, 'test/docs/'],
]

/** @returns the most closely related test first */
export function relatedTests(saved: readonly string[], imports: Imports): readonly string[] {
  const quick = [...imports.keys()].filter((path) => isTest(path) && setOf(path) === 'quick')
  const related = saved.flatMap((path) => {
    if (isTest(path)) return imports.has(path) ? [path] : []
    const starts = byPlace
      .filter(([place]) => place.test(path))
      .map(([place, start]) => path.replace(place, start))
    // `test/` mirrors the folders and the names of the sources.
    const mirror = join('test', dirname(path).replace(/^(src|test)\//, ''))
    const placed = quick.filter((test) => starts.some((start) => test.startsWith(start)))
    const beside = quick.filter((test) => dirname(test) === mirror)
    return [
      ...beside.filter((test) => basename(test, '.test.ts') === basename(path, '.ts')),
      ...nearestImporters(path, beside, imports),
      ...nearestImporters(path, quick, imports).filter((test) => !placed.includes(test)),
      ...placed,
    ]
  })
  return [...new Set(related)]
}

/** The tests that reach a module through the fewest imports. */
function nearestImporters(path: string, tests: readonly string[], imports: Imports): readonly string[] {
  const reached = new Set([path])
  for (;;) {
    const next = [...imports].filter(
      ([module, names]) => !reached.has(module) && names.some((name) => reached.has(name)),
    )
    for (const [module] of next) reached.add(module)
    const found = tests.filter((test) => reached.has(test))
    if (found.length > 0 || next.length === 0) return found
  }
}
