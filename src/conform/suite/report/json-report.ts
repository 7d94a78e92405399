/** Formats a conformance report for `--json`: one object, with the results in the order of the cases. `--baseline` reads it back. */
import { causesOf } from '../causes.js'
import { classOf, clauseOf, levelOf } from '../oracle/clauses.js'
import { choicesOf, findingsOf } from '../result.js'
import { unmatchedWaivers, unusedWaivers, waiverOf } from '../verdict.js'
import { failureOf } from './baseline.js'
import { countStatuses, findStatuses } from './case-counts.js'
import { findConsequence } from './consequences.js'
import { currentEdition } from './editions.js'
import { countBySubsystem, findKnownIn, scoreClasses } from './scorecard.js'
import { findProblems } from './problems.js'
import type { Report } from './report.js'

export function jsonReport(run: Report): string {
  const {
    verdict,
    variant,
    target,
    behaviours,
    results,
    waivers,
    seconds,
    isPartial,
    notTested,
    pairs,
    outages = [],
  } = run
  const causes = causesOf(results, waivers)
  const causeByResult = new Map(causes.flatMap((cause) => cause.results.map((each) => [each, cause])))
  const statuses = findStatuses(run)
  const report = {
    verdict,
    variant,
    isPartial,
    edition: currentEdition,
    target,
    behaviours,
    seconds: round(seconds),
    counts: countStatuses(statuses),
    classes: scoreClasses(run),
    subsystems: countBySubsystem(run),
    problems: findProblems(results, waivers).map(({ standing, main, related, suites, results: own }) => ({
      standing,
      cause: main.text,
      rule: main.rule,
      clause: clauseOf(main.example)?.id,
      class: classOf(main.example),
      consequence: classOf(main.example) === 'Essential' ? findConsequence(main.example) : undefined,
      knownIn: findKnownIn({ results: own }, run),
      suites,
      cases: own.length,
      related: related.map(({ text, rule }) => ({ cause: text, rule })),
    })),
    outages: outages.map(({ suite, text, isPermanent, cases }) => ({
      suite,
      why: `the server ${text}`,
      isPermanent,
      cases: cases.map(({ name }) => name),
    })),
    causes: causes.map(({ text, rule, example, results: own, unreached, waived }) => ({
      cause: text,
      rule,
      level: levelOf(example),
      example: example.case.name,
      cases: own.length,
      notReached: unreached.length,
      waived,
    })),
    needlessWaivers: unusedWaivers(results, waivers),
    unmatchedWaivers: unmatchedWaivers(results, waivers),
    choices: choicesOf(results),
    notTested,
    pairs,
    results: results.map((result, at) => {
      const { case: of, outcome, deviation, why, transcript, suite, baseline, choices = [] } = result
      const { name, rules, file, source } = of
      return {
        suite,
        name,
        rules,
        file,
        source,
        outcome,
        seconds: round(result.seconds),
        why,
        differsFromSpec: result.differsFromSpec,
        baseline,
        ...(choices.length === 0 ? {} : { choices: choicesOf([result]) }),
        ...(deviation === undefined
          ? {}
          : {
              ...failureOf(result),
              cause: causeByResult.get(result)?.text,
              isReached: statuses[at] !== 'notReached',
              level: levelOf(result),
              waived: waiverOf(result, waivers),
              transcript,
              further: findingsOf(result)
                .slice(1)
                .map((each) => ({
                  ...failureOf(each),
                  level: levelOf(each),
                  waived: waiverOf(each, waivers),
                  baseline: each.baseline,
                })),
            }),
      }
    }),
  }
  return `${JSON.stringify(report, undefined, 2)}\n`
}

const round = (seconds: number): number => Math.round(seconds * 1000) / 1000
