/** `zoospec diff`: compares two versions of the spec, as text, as diagrams and by their verdicts. */
import { mkdirSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { findApacheCode } from '../../base/io/apache-code.js'
import { compareMachines } from '../../check/diff/compare-machines.js'
import { diffFiles } from '../../check/diff/diff-pictures.js'
import { formatApacheCode } from '../../check/diff/format-apache-code.js'
import { formatComparison } from '../../check/diff/format-comparison.js'
import { formatDiff } from '../../check/diff/format-diff.js'
import { compareRules } from '../../check/diff/rule-diff.js'
import { exitCodeOf } from '../../check/engine/verdict.js'
import { capturedBy } from '../../check/io/captured-values.js'
import { compareVersions } from '../../check/io/compare-versions.js'
import { engine } from '../../check/io/engine.js'
import type { Engine } from '../../check/run/context.js'
import { loadVersion } from '../../check/io/load-version.js'
import { progressLine } from '../../check/report/progress-line.js'
import * as flag from '../arguments/flag.js'
import { failUnlessWritten, writeOrReport } from '../arguments/output-files.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { untilInterrupted } from '../terminal/interrupt.js'
import { terminal, type Output } from '../terminal/output.js'

export const syntax = defineSyntax({
  usage: 'diff A B [--out DIR] [--check]',
  about: `Shows two versions of the spec side by side: machines, states, transitions, guards, actions and rules. A and B are each
  spec      the unchanged spec
  FILE      a variant, which is a file that changes the spec
  DIR       another checkout of zoospec, which must have been built
If a variant replaces a function, the transitions that use it are shown as changed, even if its source text is the same.
For each changed transition, it lists the classes and methods of Apache's server that implement its rules.
Exit codes: 0: compared; 2: there is no such version. With --check also 1: at least one version violates a rule; 3: the check is inconclusive.`,
  positional: { min: 2, max: 2, missing: 'zoospec diff needs two versions, such as spec and ./my-change.ts' },
  flags: {
    out: flag.outputFolder(
      'draw each machine that differs, with both versions in one diagram (SVG and Mermaid)',
    ),
    check: flag.toggle(
      'also run the model checker on both versions, with the same numbers of servers, writes and faults',
    ),
  },
})

export function main(args: readonly string[]): Promise<number> {
  return untilInterrupted((signal) => diffWith(engine, args, terminal(), signal))
}

export async function diffWith(
  on: Engine,
  args: readonly string[],
  output: Output,
  signal: AbortSignal,
): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const [a, b] = positional
  const versions = [await loadVersion(a), await loadVersion(b)] as const
  const isOneCheckout = versions.every(({ built }) => built === undefined)
  const machines = compareMachines(versions[0].machines, versions[1].machines, isOneCheckout, capturedBy)
  output.write(formatDiff(...versions, machines, compareRules(...versions), output.look))
  output.write(formatApacheCode(machines, findApacheCode, output.look))

  const { out } = flags
  let isWritten = true
  if (out !== undefined) {
    const files = await diffFiles(machines)
    mkdirSync(out, { recursive: true })
    const written = files.filter(({ name, text }) => writeOrReport(join(out, name), text, output))
    isWritten = written.length === files.length
    output.write(`${written.length} files in ${out}\n`)
    for (const { name, isUnchanged } of written)
      if (!isUnchanged) output.write(`  shows the change: ${join(out, name)}\n`)
  }
  if (!flags.check) return failUnlessWritten(0, isWritten)
  const differing = machines.filter(({ kind }) => kind !== 'same').map(({ id }) => id)
  const changed = versions.some(({ variant }) => variant?.quorums !== undefined)
    ? [...new Set([...differing, 'leader'])]
    : differing
  const options = { walk: false, seed: 1, workers: availableParallelism(), resume: false, maxViolations: 1 }
  const line = progressLine(output.aside, () => performance.now())
  const verdicts = await compareVersions(
    on,
    versions,
    changed,
    options,
    (progress) => line.show('diff', progress),
    signal,
  )
  line.clear()
  output.write(formatComparison(verdicts, versions, output.look))
  const code = exitCodeOf(
    verdicts.flatMap(({ verdicts }) =>
      verdicts.flatMap((result) => (typeof result === 'string' ? [] : [result.verdict])),
    ),
  )
  return failUnlessWritten(code, isWritten)
}
