/** Finds the test files whose cases depend on the run: on its seed, on its sample, or on whether it is the nightly one. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFiles } from '../build/source-digests.js'
import { root } from '../checkout.js'
import { parseImports } from './related-tests.js'
import { isTest } from './test-files.js'

const runs = 'test/support/runs.ts'
const drawsOrSamples = /from 'fast-check'|import \{[^}]*\b(?:atNight|rotate)\b[^}]*\} from '[^']*\/skips\.js'/

/** Most files import this one only to skip tests whose packages are missing. */
const skips = 'test/support/skips.ts'

/** A test also varies through its helpers. */
export function listVaryingTests(): readonly string[] {
  const paths = listFiles(root, 'test').filter((path) => /\.tsx?$/.test(path) && path !== skips)
  const modules = paths.map((path) => {
    const source = readFileSync(join(root, path), 'utf8')
    return { path, varies: path === runs || drawsOrSamples.test(source), imports: parseImports(path, source) }
  })
  const varying = new Set(modules.filter(({ varies }) => varies).map(({ path }) => path))
  // The loop also visits the modules that it adds.
  for (const module of varying)
    for (const { path, imports } of modules) if (imports.includes(module)) varying.add(path)
  return paths.filter((path) => isTest(path) && varying.has(path))
}
