/** Rewrites a case for a server that lacks an optional feature which the case uses but doesn't test, so that the rest of it still runs. */
import { parseCases } from '../case-file.js'
import { quotas } from '../case-paths.js'
import { type Case, isBuiltIn } from '../case.js'
import { featuresOf } from './features-of.js'
import type { Result } from '../result.js'
import type { Feature, Target } from './target.js'

interface Substitute {
  /** Matches the name of a written case, or the operation of a combination, that tests the feature. */
  readonly subject: RegExp
  /** Whether a written case still shows anything without it. Generated programs always do. */
  readonly suits?: (text: string) => boolean
  /** Rewrites the lines of a step. */
  readonly rewrite: (text: string) => string
}

/** A read takes the place of these requests, so that their clients still connect. */
const replacing = (requests: string) => (text: string) =>
  text.replaceAll(new RegExp(`(?<=^ +|: )(${requests})\\b.*`, 'gm'), 'exists /')

const never = () => false

const substitutes: Partial<Record<Feature, Substitute>> = {
  create2: {
    subject: /create2(?! sequential)/,
    rewrite: (text) =>
      text
        .replace(/^\w+: create2 (\/[\w/-]+)( .*)?$/, '$&\n  exists $1')
        .replaceAll(/\bcreate2 /g, 'create '),
  },
  containers: {
    subject: /container|reap|TREE-86|TREE-88/i,
    suits: (text) => !/^reap |: (refill|replace) /m.test(text),
    rewrite: (text) => text.replaceAll(/\bcreateContainer /g, 'create '),
  },
  getEphemerals: { subject: /getEphemerals|TREE-77/, rewrite: replacing('getEphemerals') },
  getAllChildrenNumber: {
    subject: /getAllChildrenNumber|TREE-76/,
    rewrite: replacing('getAllChildrenNumber'),
  },
  getACL: { subject: /getACL/, suits: never, rewrite: replacing('getACL') },
  whoAmI: { subject: /whoAmI/, suits: never, rewrite: replacing('whoAmI') },
  removeWatches: {
    subject: /(check|remove)Watches/,
    suits: never,
    rewrite: replacing('(check|remove)Watches'),
  },
  persistentWatches: {
    subject: /addWatch|setWatches2|persistent|recursive|mode/,
    suits: (text) => / watch$/m.test(text),
    rewrite: (text) =>
      replacing('addWatch')(text)
        .replaceAll('setWatches2', 'setWatches')
        .replaceAll(/ (persistent|recursive)=\S+/g, ''),
  },
  quotas: {
    subject: /quota/,
    suits: never,
    rewrite: (text) => replacing(`create ${quotas}`)(text).replace(`survey ${quotas}`, 'survey '),
  },
}

interface ReducedCase {
  readonly reduced: Case
  readonly omitted: readonly Feature[]
}

/** The case without the features that the target lacks. `restore` turns its result into that of the original. */
export function reduceCase(
  each: Case,
  { missing, faulty }: Target,
): { readonly reduced: Case; readonly restore: (result: Result) => Result } {
  const found = omitFeatures(each, (feature) => missing.has(feature) || faulty.has(feature))
  if (found === undefined) return { reduced: each, restore: (result) => result }
  const { reduced, omitted } = found
  return {
    reduced,
    restore: (result) => ({ ...result, case: each, ...(result.outcome !== 'skipped' && { omitted }) }),
  }
}

/** Undefined if the case needs no change, or can't do without a missing feature. */
export function omitFeatures(each: Case, isMissing: (feature: Feature) => boolean): ReducedCase | undefined {
  const omitted = [...featuresOf(each)].filter((feature) => feature in substitutes && isMissing(feature))
  if (omitted.length === 0 || each.kind !== 'steps' || each.destructive !== undefined || !isBuiltIn(each))
    return undefined
  const texts = each.steps.map(({ text }) => text.join('\n'))
  const chosen = omitted.map((feature) => substitutes[feature]!)
  const isTested = ({ subject, suits }: Substitute) =>
    subject.test(each.combination?.operation.name ?? each.name) ||
    (each.isGenerated !== true && suits?.(texts.join('\n')) === false)
  if (chosen.some(isTested)) return undefined
  const lines = texts.map((text) => chosen.reduce((own, { rewrite }) => rewrite(own), text))
  const [parsed] = parseCases(lines.join('\n'), each.file, '# SERVICE-12: a reduced case')
  const reduced = {
    ...each,
    steps: parsed!.steps.map((step, at) => ({ ...step, line: each.steps[at]!.line })),
  }
  return omitted.some((feature) => featuresOf(reduced).has(feature)) ? undefined : { reduced, omitted }
}
