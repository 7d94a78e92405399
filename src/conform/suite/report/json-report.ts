/** Formats a conformance report for `--json`: one object, with the results in the order of the cases. `--baseline` reads it back. */
import { readSpecEdition } from '../../../base/io/read-rules.js'
import { causesOf } from '../causes.js'
import { classOf, clauseOf, levelOf } from '../oracle/clauses.js'
import { choicesOf, findingsOf, idOf, type Result } from '../result.js'
import { unmatchedWaivers, unusedWaivers, waiverOf } from '../verdict.js'
import { countStatuses, findStatuses } from './case-counts.js'
import { scoreClasses } from './class-scores.js'
import { findConsequence } from './consequences.js'
import { currentEdition } from '../baseline/load-baseline.js'
import { countBySubsystem, findKnownIn } from './scorecard.js'
import { countCases, findProblems } from './problems.js'
import type { Report } from './report.js'
import { keyOf } from '../baseline/baseline-file.js'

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
    specEdition: readSpecEdition(),
    target,
    behaviours,
    seconds: round(seconds),
    counts: countStatuses(statuses),
    classes: scoreClasses(run),
    subsystems: countBySubsystem(run),
    problems: listProblems(run),
    repeats: run.repeats,
    fixed: run.fixed?.map(keyOf),
    unconfirmed: run.unconfirmed,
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
    leftOut: run.leftOut,
    pairs,
    results: results.map((result, at) => {
      const { case: of, outcome, deviation, why, transcript, suite, baseline, choices = [] } = result
      const { name, rules, file, source } = of
      return {
        suite,
        id: idOf(name),
        name,
        rules,
        file,
        source,
        outcome: storedOutcomes[outcome],
        isIntermittent: result.isIntermittent,
        seconds: round(result.seconds),
        why,
        skip: result.skip?.kind,
        omitted: result.omitted,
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

function listProblems(run: Report): readonly object[] {
  return findProblems(run.results, run.waivers).map(({ standing, main, related, suites, results }) => ({
    standing,
    cause: main.text,
    feature: main.example.case.feature,
    rule: main.rule,
    clause: clauseOf(main.example)?.id,
    class: classOf(main.example),
    // Readers expect a string in each Essential problem.
    consequence: findConsequence(main.example) ?? (classOf(main.example) === 'Essential' ? '' : undefined),
    knownIn: findKnownIn({ results }, run),
    suites,
    cases: countCases(results),
    related: related.map(({ text, rule }) => ({ cause: text, rule })),
  }))
}

/** Programs read these words. */
const storedOutcomes = { passed: 'kept', failed: 'broken', skipped: 'skipped' } as const

function failureOf({ deviation }: Result): object {
  const { rule, code, why, allowed, line, cause, isDetail = false } = deviation!
  return { rule, code, why, allowed, line, cause, isDetail }
}

const round = (seconds: number): number => Math.round(seconds * 1000) / 1000
