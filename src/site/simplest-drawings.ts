/** Chooses the picture that "Show in the diagram" opens for each rule and clause. */
import { ruleOfClause } from '../base/rules/rule-clauses.js'
import { citedIn } from '../diagram/cited-clauses.js'

/** The simplest first. The whole server's pictures show only what passes between machines, so they come last. */
const kinds = [
  /^overview-(?!composition)[^.]*\.svg$/,
  /^poster-(?!composition)/,
  /^spec-/,
  /-composition\.svg$/,
]

/** Files of `docs/diagrams` by id. Within a kind, the picture with the fewest steps wins. */
export function findSimplestDrawings(
  names: readonly string[],
  read: (name: string) => string,
): ReadonlyMap<string, string> {
  const drawings = kinds.flatMap((kind) =>
    names
      .filter((name) => kind.test(name))
      .map((name) => ({ name, cited: citedIn(read(name)) }))
      .sort((a, b) => a.cited.length - b.cited.length),
  )
  const simplest = new Map<string, string>()
  for (const { name, cited } of drawings)
    for (const id of [...cited, ...cited.map(ruleOfClause)]) if (!simplest.has(id)) simplest.set(id, name)
  return simplest
}
