/** Decides which lines of a file count for which rules. A test that merely mentions a rule doesn't count as its test. */
import type { Place, PlaceKind } from '../../src/base/rules/spec-index.js'

/** A file's path, relative to the checkout, and its text. */
export interface SourceFile {
  readonly path: string
  readonly text: string
}

/** A `specTest` runs the specification, but not the implementation. */
export type FileKind = PlaceKind | 'specTest'

/** The first pattern that matches a path decides. Tools that compare, simulate or display neither implement rules nor test them. */
const fileKinds: readonly (readonly [RegExp, FileKind])[] = [
  [/^spec\/.*\/scenarios\//, 'scenario'],
  [/^(spec\/.*\/cases|src\/conform\/(suite\/(bytes|crashes)|client\/cases))\//, 'case'],
  // A variant names the rules that it breaks.
  [/^spec\/(?!variants\/).*\.ts$/, 'machine'],
  [/^src\/(base\/(io|platform|sasl|tls)|client|core|server(?!\/(admin|trace)\/))\/.*\.ts$/, 'code'],
  [/^test\/(base|cli|client|core|interop|model|server|simulate)\/.*\.test\.ts$/, 'test'],
  [/^test\/(check|spec)\/.*\.test\.ts$/, 'specTest'],
]

export const kindOf = (path: string): FileKind | undefined =>
  fileKinds.find(([pattern]) => pattern.test(path))?.[1]

export const ruleId = /\b[A-Z]+-\d+(?=[a-z]?\b)/g

/** The ids before the colon of a test's title. A range doesn't match, because it would also claim rules that are added later. */
const titles = /(?<=\(\s*['`])(?:[A-Z]+-\d+[a-z]?(?:,\s+)?)+(?=: .*['`],\s*(?:(?:async )?\(t\)|[a-z]\w+,\n))/g
/** The ids that a model test passes to `assertTaken`, which fails unless the test has taken a transition of each. */
const takenRules = /\bassertTaken\([^'`]*['`][^'`]*/g
/** Matches up to the beginning of a test's title. */
const testOpenings = /\btest(?:\.serial)?\)?\(\s*['`]/g
const linesOfCode = /^(?!\s*(\/\/|\/?\*)).+/gm
const allLines = /.+/g

/** Returns the first place of each rule in a file. That of a model test is its title, because a list of ids says nothing about it. */
export function findPlaces({ path, text }: SourceFile, kind: FileKind): ReadonlyMap<string, Place> {
  const places = new Map<string, Place>()
  const collect = (passages: RegExp, mark: Pick<Place, 'isModelTest'> = {}): void => {
    for (const passage of text.matchAll(passages))
      for (const { 0: id, index } of passage[0].matchAll(ruleId))
        if (!places.has(id)) {
          const before = text.slice(0, passage.index + index)
          const test = mark.isModelTest && [...before.matchAll(testOpenings)].at(-1)
          const { length: line } = before.slice(0, test && test.index + test[0].length).split('\n')
          places.set(id, { path, line, ...mark })
        }
  }
  if (kind === 'test' || kind === 'specTest') collect(titles)
  else collect(kind === 'case' ? linesOfCode : allLines)
  if (kind === 'test') collect(takenRules, { isModelTest: true })
  return places
}
