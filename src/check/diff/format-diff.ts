/** Formats the diff of two versions of the spec, for `zoospec diff` and reports: `+` added, `-` removed, `~` changed. */
import { formatTransition } from '../../diagram/label.js'
import type { ChartTransition } from '../../diagram/chart.js'
import { wrapWords } from '../../base/text/wrap-lines.js'
import type { Look, Paint } from '../../base/text/colors.js'
import type { ReplacedFunction } from './compare-functions.js'
import type { FieldChange, MachineDiff, StateDiff, TransitionDiff } from './compare-machines.js'
import { linesOf, sameSource, sourceOf } from './function-source.js'
import type { RuleDiff } from './rule-diff.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { differingFiles, type Version } from './spec-version.js'

export function formatDiff(
  before: Version,
  after: Version,
  machines: readonly MachineDiff[],
  rules: readonly RuleDiff[],
  look: Look,
): string {
  const { paint } = look
  const head = [before, after].map(
    ({ name, about }, at) => `${at === 0 ? '-' : '+'} ${paint.strong(name)}  ${paint.faint(about)}`,
  )
  const forbidden = [before, after].flatMap(({ variant }) => variant?.forbidden ?? [])
  return [
    ...head,
    ...(forbidden.length > 0 ? [`  violates ${forbidden.map(paint.rule).join(' ')}`] : []),
    '',
    formatDifferences(before, after, machines, rules, look),
  ].join('\n')
}

/** The same without the versions' names. */
export function formatDifferences(
  before: Version,
  after: Version,
  machines: readonly MachineDiff[],
  rules: readonly RuleDiff[],
  look: Look,
): string {
  const { paint } = look
  const changed = machines.filter(({ kind }) => kind !== 'same')
  const files = differingFiles(before, after)
  const validated = [before, after].flatMap(({ variant }, at) =>
    verdictLines(variant, at === 0 ? '-' : '+', look),
  )
  const quorums = quorumLines(before.variant, after.variant, look)
  const requests = [
    ...requestLines(before.variant, '-').map(paint.bad),
    ...requestLines(after.variant, '+').map(paint.good),
  ]
  const lines = [
    ...changed.flatMap((machine) => [...machineLines(machine, look), '']),
    ...(rules.length > 0
      ? [paint.strong('rules'), ...rules.flatMap((rule) => ruleLines(rule, look)), '']
      : []),
    ...(files.length > 0
      ? [paint.strong('files'), ...files.map((file) => `  ${paint.old('~')} ${file}`), '']
      : []),
    ...(requests.length > 0 ? [paint.strong('requests'), ...requests, ''] : []),
    ...(validated.length > 0 ? [paint.strong('invariants'), ...validated, ''] : []),
    ...(quorums.length > 0 ? [paint.strong('quorums'), ...quorums, ''] : []),
    ...([changed, rules, files, requests, validated, quorums].every(({ length }) => length === 0)
      ? ['nothing differs', '']
      : []),
  ]
  return lines.join('\n')
}

/** A function's source, with a mark before its first line. */
const block = (mark: string, text: string): string[] =>
  linesOf(text).map((line, at) => `      ${at === 0 ? mark : ' '} ${line}`)

/** The requests and transactions that a variant adds, and its reactions to unknown ones. */
const requestLines = (variant: Variant | undefined, sign: '-' | '+'): string[] => [
  ...Object.entries(variant?.requests ?? {}).flatMap(([op, { kind, evaluate, transaction }]) => [
    `  ${sign} ${op}, a ${kind}${transaction === 'existing' ? ' with existing transactions' : ''}`,
    ...(evaluate ? block(' ', sourceOf(evaluate)) : []),
  ]),
  ...Object.entries(variant?.transactions ?? {}).flatMap(([type, selects]) => [
    `  ${sign} ${type}, a type of transaction${selects ? '' : ' that no leader logs'}`,
    ...(selects ? block(' ', sourceOf(selects)) : []),
  ]),
  ...Object.entries(variant?.unknown ?? {}).map(
    ([what, reaction]) => `  ${sign} unknown.${what}: ${reaction}`,
  ),
]

/** The quorums of both versions. */
function quorumLines(before: Variant | undefined, after: Variant | undefined, { paint }: Look): string[] {
  const usual = { epoch: 'a majority', write: 'a majority', mayLead: 'any server' }
  return (['epoch', 'write', 'mayLead'] as const).flatMap((name) => {
    const [was, is] = [before, after].map((variant) => {
      const rule = variant?.quorums?.[name]
      return rule === undefined ? usual[name] : sourceOf(rule)
    }) as [string, string]
    if (sameSource(was, is)) return []
    return [paint.old(`  ~ ${name}`), ...block('-', was).map(paint.bad), ...block('+', is).map(paint.good)]
  })
}

/** The variant's own invariants, and those of the spec that it replaces. */
function verdictLines(variant: Variant | undefined, sign: '-' | '+', { paint }: Look): string[] {
  const [own, other] = sign === '+' ? [paint.good, paint.bad] : [paint.bad, paint.good]
  return [
    ...[...(variant?.invariants ?? []), ...(variant?.stepInvariants ?? [])].map(
      ({ model, rule, name }) => `  ${own(sign)} ${paint.rule(rule)}  ${name} (${model})`,
    ),
    ...(variant?.replaces ?? []).map(
      (rule) =>
        `  ${other(sign === '+' ? '-' : '+')} ${paint.rule(rule)}  is skipped: the variant replaces it`,
    ),
  ]
}

function machineLines({ id, kind, states, functions }: MachineDiff, look: Look): string[] {
  const { paint } = look
  if (kind === 'added') return [paint.good(`+ machine ${id} (${states.length - 1} states)`)]
  if (kind === 'removed') return [paint.bad(`- machine ${id} (${states.length - 1} states)`)]
  return [
    paint.strong(`machine ${id}`),
    ...states.flatMap((state) => stateLines(state, look)),
    ...functions.flatMap((replaced) => functionLines(replaced, look)),
  ]
}

function stateLines({ path, kind, fields, transitions }: StateDiff, { paint }: Look): string[] {
  const name = path === '' ? 'the machine' : path
  const own = {
    same: [],
    added: [paint.good(`  + state ${name}`)],
    removed: [paint.bad(`  - state ${name}`)],
    changed: [paint.old(`  ~ state ${name}`), ...fields.map((field) => fieldLine(field, paint))],
  }[kind]
  return [...own, ...transitions.flatMap((diff) => transitionLines(diff, paint))]
}

function transitionLines(diff: TransitionDiff, paint: Paint): string[] {
  switch (diff.kind) {
    case 'same':
      return []
    case 'added':
      return [paint.good(`  + ${formatWholeTransition(diff.transition)}`)]
    case 'removed':
      return [paint.bad(`  - ${formatWholeTransition(diff.transition)}`)]
    case 'changed':
      return [
        paint.old(`  ~ ${formatWholeTransition(diff.after)}`),
        ...diff.fields.map((field) => fieldLine(field, paint)),
      ]
  }
}

/** A transition with where it starts and ends. */
function formatWholeTransition(transition: ChartTransition): string {
  const { source, target } = transition
  const to = target === undefined ? '' : ` -> ${target}`
  return `${source === '' ? 'any state' : source}: ${formatTransition(transition)}${to}`
}

function fieldLine({ field, before, after }: FieldChange, paint: Paint): string {
  return `      ${field.padEnd(8)} ${paint.bad(before)} -> ${paint.good(after)}`
}

function functionLines({ kind, name, before, after, uses }: ReplacedFunction, { paint }: Look): string[] {
  const where = uses.map(({ at, rules }, turn) => {
    const named = rules.length === 0 ? at : `${at} (${rules.join(', ')})`
    return `      ${(turn === 0 ? 'used by' : '').padEnd(8)} ${paint.faint(named)}`
  })
  if (uses.length === 0) where.push('      used by  nothing')
  if (before === null)
    return [paint.good(`  + ${kind} ${name}`), ...where, ...block('+', after ?? '').map(paint.good)]
  if (after === null)
    return [paint.bad(`  - ${kind} ${name}`), ...where, ...block('-', before).map(paint.bad)]
  if (sameSource(before, after))
    return [
      paint.old(
        `  ~ ${kind} ${name}: implementation replaced; its source is the same, functions that it calls may differ`,
      ),
      ...where,
      ...block(' ', after),
    ]
  return [
    paint.old(`  ~ ${kind} ${name}: implementation replaced`),
    ...where,
    ...block('-', before).map(paint.bad),
    ...block('+', after).map(paint.good),
  ]
}

function ruleLines({ id, kind, text }: RuleDiff, { paint, width }: Look): string[] {
  const [mark, intro] = {
    added: [paint.good('+'), ''],
    removed: [paint.bad('-'), ''],
    changed: [paint.old('~'), 'reads: '],
    named: [paint.good('+'), 'now in a machine: '],
    unnamed: [paint.bad('-'), 'no longer in a machine: '],
  }[kind] as [string, string]
  const [first = '', ...rest] = wrapWords(`${intro}${text}`, width - id.length - 6)
  return [`  ${mark} ${paint.rule(id)}  ${first}`, ...rest.map((line) => ' '.repeat(id.length + 6) + line)]
}
