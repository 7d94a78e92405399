/** Finds the coverage gaps of a conformance run: the rules and features that it hasn't tested, which the report lists with the verdict. */
import { type Rule, rules } from '../../../base/io/read-rules.js'
import { causesOf } from '../causes.js'
import type { Result } from '../result.js'
import { featuresOf } from '../target/features-of.js'
import { type Feature, features } from '../target/target.js'

export interface UntestedParts {
  /** The number of all rules for a server, or for a client. */
  readonly of: number
  readonly rules: readonly string[]
  /** Names of `--without`, then pages of the spec, then sections of other pages, such as `session: Local sessions`. */
  readonly features: readonly string[]
  /** What passed cases have left unchecked, each after the name of its case. */
  readonly unchecked?: readonly string[]
}

/** The folder of a rule's page below `spec/`. */
const pageOf = ({ file }: Rule): string => file.split('/')[1]!
const sectionOf = (rule: Rule): string => `${pageOf(rule)}: ${rule.heading}`

/** Pages that bind no server. */
const otherPages = ['client', 'recipes', 'proof']

export function findNotTested(results: readonly Result[]): UntestedParts {
  const unreached = new Set(causesOf(results).flatMap((cause) => cause.unreached))
  const executed = results.filter((each) => each.outcome !== 'skipped' && !unreached.has(each))
  const tested = new Set(
    executed.flatMap(({ case: of, deviation, decided, omitted }) => [
      ...(omitted === undefined ? of.rules : []),
      ...(deviation ? [deviation.rule] : []),
      ...(deviation === undefined || deviation.isDetail === true ? decided : []),
    ]),
  )
  const isOfClient = results.some(({ suite }) => suite === 'client')
  const binding = [...rules().values()].filter((rule) =>
    isOfClient ? pageOf(rule) === 'client' : !otherPages.includes(pageOf(rule)),
  )
  const untouched = (among: readonly Rule[], partOf: (rule: Rule) => string): readonly string[] => {
    const touched = new Set(among.filter(({ id }) => tested.has(id)).map(partOf))
    return [...new Set(among.map(partOf))].filter((part) => !touched.has(part))
  }
  const pages = untouched(binding, pageOf)
  const ofOtherPages = binding.filter((rule) => !pages.includes(pageOf(rule)))
  const unchecked = results
    .filter((each) => each.outcome === 'passed')
    .flatMap((each) => (each.unchecked ?? []).map((text) => `${each.case.name}: ${text}`))
  return {
    of: binding.length,
    rules: binding.map(({ id }) => id).filter((id) => !tested.has(id)),
    features: [...unusedFeatures(results, executed), ...pages, ...untouched(ofOtherPages, sectionOf)],
    ...(unchecked.length > 0 && { unchecked }),
  }
}

/** The features that some case needs, but no executed case has used. */
function unusedFeatures(results: readonly Result[], executed: readonly Result[]): readonly Feature[] {
  const needed = new Set(results.flatMap((each) => [...featuresOf(each.case)]))
  const used = new Set(
    executed.flatMap(({ case: of, omitted = [] }) =>
      [...featuresOf(of)].filter((each) => !omitted.includes(each)),
    ),
  )
  return (Object.keys(features) as Feature[]).filter((each) => needed.has(each) && !used.has(each))
}
