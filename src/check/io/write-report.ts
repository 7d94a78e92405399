/** Writes the page of `zoospec check --out`. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import type { Variant } from '../../../spec/variants/variant.js'
import { noPaint } from '../../base/text/colors.js'
import { changeFlowchart } from '../diff/change-flowchart.js'
import { compareMachines } from '../diff/compare-machines.js'
import { formatDifferences } from '../diff/format-diff.js'
import { compareRules } from '../diff/rule-diff.js'
import { cornerTable } from '../larger-bounds/format-larger-bounds.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { formatProtocol } from '../print/format-apache.js'
import { summaryRows } from '../report/format-result.js'
import {
  type ReportedChange,
  type ReportedCheck,
  type ReportedRun,
  reportPage,
} from '../report/report-page.js'
import { type CheckReport, decisiveRequest, type ModelResult, onAllProtocols } from '../run/evidence.js'
import { capturedBy } from './captured-values.js'
import { ownVersion } from './load-version.js'

export interface PlanReport {
  readonly plan: CheckPlan
  /** Absent if an interruption has kept the check from starting. */
  readonly report?: CheckReport
}

export function writeReport(file: string, reports: readonly PlanReport[]): void {
  const page = reportPage(reports.map(describeCheck))
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, page)
}

function describeCheck({ plan, report }: PlanReport): ReportedCheck {
  const { variant, requests } = plan
  return {
    ...(variant && { change: describeChange(variant) }),
    verdict: report?.verdict ?? 'unfinished',
    missing: report?.missing ?? requests.map(({ model }) => model),
    runs: report ? listRuns(plan, report) : [],
  }
}

/** The sentence on the protocols goes to the run that decides the verdict. Apache's runs are listed only if they change it. */
function listRuns(plan: CheckPlan, report: CheckReport): readonly ReportedRun[] {
  const alone = report.decidedBy === 'apache' ? onAllProtocols(report) : report.models
  const runs = [...alone, ...(report.upgrade?.runs ?? [])].map(reportRun)
  const decisive = runs.find(({ verdict }) => verdict === 'violated') ?? runs[0]
  const protocol = formatProtocol(plan, report)
  return runs.map((run): ReportedRun =>
    protocol && run === decisive ? { ...run, rows: [...run.rows, ['protocol', protocol]] } : run,
  )
}

function reportRun(model: ModelResult): ReportedRun {
  const { request, result, additions, violations, kept } = model
  return {
    request: decisiveRequest(model),
    corners: cornerTable(additions.ahead?.corners ?? [], request),
    verdict: result.verdict,
    leavesProof: additions.proof?.verdict === 'leaves',
    rows: summaryRows(request, result, additions),
    violations: violations.map((each, at) =>
      kept[at] === undefined ? each : { ...each, file: basename(kept[at]) },
    ),
  }
}

function describeChange(variant: Variant): ReportedChange {
  const { id, title } = variant
  const versions = [ownVersion('spec'), ownVersion(id, variant)] as const
  const machines = compareMachines(versions[0].machines, versions[1].machines, true, capturedBy)
  const text = formatDifferences(...versions, machines, compareRules(...versions), {
    width: 100,
    paint: noPaint,
  })
  return { id, title, text, flowchart: changeFlowchart(machines) }
}
