/** Writes the page of `zoospec check --out`. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import type { Variant } from '../../../spec/variants/variant.js'
import { noPaint } from '../../base/text/colors.js'
import { changeFlowchart } from '../../check/diff/change-flowchart.js'
import { compareMachines } from '../../check/diff/compare-machines.js'
import { formatDifferences } from '../../check/diff/format-diff.js'
import { compareRules } from '../../check/diff/rule-diff.js'
import { capturedBy } from '../../check/io/captured-values.js'
import { ownVersion } from '../../check/io/load-version.js'
import { type ReportedChange, type ReportedCheck, reportPage } from '../../check/report/report-page.js'
import type { Output } from '../terminal/output.js'
import type { CheckPlan } from './check-plan.js'

export interface PlanReport extends Omit<ReportedCheck, 'change'> {
  readonly plan: CheckPlan
}

/** If writing fails, the verdict is still printed. @returns whether it was written */
export function writeReport(file: string, reports: readonly PlanReport[], output: Output): boolean {
  try {
    const checks = reports.map(({ plan: { variant }, ...check }) =>
      variant === undefined ? check : { ...check, change: describeChange(variant) },
    )
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, reportPage(checks))
    if (!reports.some(({ plan }) => plan.json)) output.write(`report: ${file}\n`)
    return true
  } catch (error) {
    output.aside.write(`${file} is not written: ${(error as Error).message}\n`)
    return false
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
