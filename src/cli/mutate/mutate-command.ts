/** `zoospec mutate`: mutation testing of the invariants. */
import type { AnyStateMachine } from 'xstate'
import type { PartFinding } from '../../base/shards/part-report.js'
import { formatShard, ownOf } from '../../base/shards/shard.js'
import { engine } from '../../check/io/engine.js'
import type { Engine } from '../../check/run/context.js'
import { digestOfFolders } from '../../check/io/source-digest.js'
import { didYouMean } from '../../check/model/input-error.js'
import { mutantsOf } from '../../check/mutate/mutants.js'
import { formatMutation, formatRow } from '../../check/mutate/mutation-table.js'
import { type MutationReport, runMutants } from '../../check/mutate/run-mutants.js'
import { survivors as committed, type Survivor } from '../../check/mutate/survivors.js'
import { specMachines } from '../../check/variants/spec-machines.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { partOf, partFlags } from '../part/part-flags.js'
import { PartRecord, sharedRun } from '../part/part-record.js'
import { untilInterrupted } from '../terminal/interrupt.js'
import { terminal, type Output } from '../terminal/output.js'
import { UsageError } from '../usage.js'

export const syntax = defineSyntax({
  usage: 'mutate [--machine ID] [--only TEXT] [--list] [--shard I/N] [--json]',
  about: `Mutation testing of the invariants: applies small mutations to the spec's machines, one at a time, and reports which ones the
checker detects. Mutations are negated or missing guards, missing or swapped actions, missing transitions, and delayed disk writes.
A mutant is killed if the checker detects it. For each one that survives, src/check/mutate/survivors.ts must explain why.
Exit codes: 0: every mutant is killed or has a reason; 1: a survivor has no reason, or a reason is out of date; 3: stopped early.`,
  flags: {
    machine: flag.text(
      'ID',
      'mutate only this state machine, such as session (default: the machines of election and broadcast)',
    ),
    only: flag.text('TEXT', 'check only the mutants whose id or rule contains TEXT'),
    list: flag.toggle('list the mutants without checking them'),
    ...partFlags,
    json: flag.toggle('print JSON'),
  },
})

export function main(args: readonly string[]): Promise<number> {
  return untilInterrupted(
    (signal) => mutateWith(engine, specMachines, committed, args, terminal(), signal),
    ['SIGINT', 'SIGTERM'],
  )
}

export async function mutateWith(
  on: Pick<Engine, 'checkMutant' | 'mutated'>,
  machines: readonly AnyStateMachine[],
  survivors: readonly Survivor[],
  args: readonly string[],
  output: Output,
  signal: AbortSignal,
): Promise<number> {
  const { flags } = parseArguments(syntax, args)
  const all = machines.flatMap(mutantsOf)
  const chosen = chosenMachines(flags.machine, machines, on.mutated)
  const { only } = flags
  const asked = all.filter(
    ({ machine, id, rules }) =>
      chosen.includes(machine) &&
      (only === undefined || id.includes(only) || rules.some((rule) => rule.includes(only))),
  )
  if (asked.length === 0) {
    const among = only !== undefined ? `no mutant's id or rule contains "${only}"` : 'there are no mutants'
    throw new UsageError(`${among} (machines ${chosen.join(', ')})`)
  }
  const part = partOf(flags)
  const mutants = ownOf(part?.shard, asked)
  if (flags.list) {
    for (const { id, description, rules } of mutants)
      output.write(
        `${id}  ${output.look.paint.faint(description)}${rules.map((rule) => `  ${output.look.paint.rule(rule)}`).join('')}\n`,
      )
    output.write(`${mutants.length} mutants\n`)
    return 0
  }

  const files = { 'zoospec itself': digestOfFolders(['spec', 'src/check']) }
  const record =
    part && new PartRecord(part, sharedRun('mutate', flags.given, files), mutants.length, 'mutants')
  const report = await runMutants(
    mutants,
    all,
    survivors,
    on.checkMutant,
    (row, left) => {
      record?.ran()
      output.aside.write(`${formatRow(row, output.look)}  ${left} left\n`)
    },
    signal,
  )
  if (part !== undefined && record !== undefined) {
    record.found(findingsOf(report))
    output.aside.write(`part ${formatShard(part.shard)}: wrote ${record.end()}\n`)
  }
  if (flags.json) {
    const rows = report.rows.map(({ mutant, verdict, survivor }) => {
      const { id, machine, operator, description, rules } = mutant
      return { id, machine, operator, description, rules, ...verdict, survivor }
    })
    output.write(
      `${JSON.stringify({ format: 'zoospec-mutants/1', ...report, rows, unexcused: report.unexcused.map(({ mutant }) => mutant.id) }, null, 2)}\n`,
    )
  } else output.write(formatMutation(report, output.look))
  if (report.unexcused.length > 0 || report.stale.length > 0) return 1
  return report.isWhole ? 0 : 3
}

function findingsOf({ unexcused, stale }: MutationReport): PartFinding[] {
  const survivors = unexcused.map(({ mutant: { id, description } }) => ({
    key: id,
    text: `${id} survives without a reason: ${description}`,
    again: `npx zoospec mutate --only '${id}'`,
  }))
  const old = stale.map(({ survivor: { mutant }, why }) => ({
    key: `reason of ${mutant}`,
    text: `the reason for ${mutant} is out of date: ${why}`,
  }))
  return [...survivors, ...old]
}

function chosenMachines(
  named: string | undefined,
  machines: readonly AnyStateMachine[],
  usual: readonly string[],
): readonly string[] {
  const ids = machines.map(({ id }) => id)
  if (named === undefined) return usual.filter((id) => ids.includes(id))
  if (ids.includes(named)) return [named]
  throw new UsageError(`there is no machine ${named}; there are ${ids.join(', ')}${didYouMean(named, ids)}`)
}
