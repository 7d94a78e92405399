/** Finds the test files whose cases depend on the run's seed. */
import { parseImports } from './related-tests.js'
import { isTest } from './test-files.js'

const drawsFromSeed =
  /from 'fast-check'|import \{[^}]*\b(?:seed|firstSeed|sampleOf|rotate)\b[^}]*\} from '[^']*\/(?:runs|skips)\.js'/

/** Most files import this one only to skip tests. */
const skips = 'test/support/skips.ts'

/** @param sources the text of each module below `test/`. A test is also seeded through its helpers */
export function findSeededTests(sources: ReadonlyMap<string, string>): readonly string[] {
  const paths = [...sources.keys()].filter((path) => path !== skips)
  const imports = paths.map((path) => [path, parseImports(path, sources.get(path)!)] as const)
  const seeded = new Set(paths.filter((path) => drawsFromSeed.test(sources.get(path)!)))
  // The loop also visits the modules that it adds.
  for (const module of seeded)
    for (const [path, names] of imports) if (names.includes(module)) seeded.add(path)
  return paths.filter((path) => isTest(path) && seeded.has(path))
}
