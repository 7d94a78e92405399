/** The site's page with the checklist, the forms of each rule, and the missing ones. */
import { formatChecklist } from './checklist.js'
import {
  familyOf,
  forms,
  holesOf,
  type MissingFormReason,
  type Form,
  type Rule,
  type Traceability,
} from './rule-forms.js'

const titles: Readonly<Record<Form, string>> = {
  machine: 'machine or invariant',
  code: 'code',
  test: 'test',
  scenario: 'scenario',
  case: 'case',
}

/** The page. */
export function traceabilityPage({ rules }: Traceability, reasons: readonly MissingFormReason[]): string {
  const byFamily = new Map<string, Rule[]>()
  for (const rule of rules)
    byFamily.set(familyOf(rule.id), [...(byFamily.get(familyOf(rule.id)) ?? []), rule])
  const withHoles = rules.filter((rule) => holesOf(rule, reasons).length > 0)
  return [
    '# Checklist and traceability',
    'This page lists the requirements for an implementation of ZooKeeper, by [conformance class](../spec/README.md#conformance-classes). ' +
      'Every server must follow the Essential rules, even a Raft-based server.',
    '## Checklist',
    'Choose a class to see its clauses. Earlier clauses of the same rule stay in grey, as context. ' +
      "A note on Apache's deviation concerns the whole rule.",
    formatChecklist(rules),
    '## Traceability',
    'For each rule, this page counts the files with its machines and invariants, code, tests, scenarios, and cases of `zoospec conform`. ' +
      'A test counts if its title begins with the rule’s id, or if it is a model test that is measured to take a transition of the rule. ' +
      'Tests of the tools never count, and tests of the spec count only for rules that bind no implementation. ' +
      'Follow an id to see its files below the rule. A test fails if an id has no rule or two.',
    table(
      ['rules', 'all', ...forms.map((form) => titles[form]), 'incomplete'],
      [...byFamily, ['all', rules] as const].map(([family, some]) => [
        family,
        String(some.length),
        ...forms.map((form) => String(some.filter(({ places }) => places[form].length > 0).length)),
        String(some.filter((rule) => holesOf(rule, reasons).length > 0).length),
      ]),
    ),
    '## Incomplete rules',
    `${withHoles.length} of ${rules.length} rules lack a machine, code, a test or a case without a reason.`,
    ...(withHoles.length === 0
      ? []
      : [
          table(
            ['rule', 'lacks', 'text'],
            withHoles.map((rule) => [rule.id, holesOf(rule, reasons).join(', '), cell(rule.text)]),
          ),
        ]),
    '## Exceptions',
    'Forms that a rule lacks for a reason (`tools/traceability/reasons.ts`). A test fails if a reason no longer applies.',
    table(
      ['rule', 'lacks', 'reason'],
      rules.flatMap((rule) => {
        const own = reasons.filter((one) => one.rule === rule.id)
        return own.length === 0
          ? []
          : [[rule.id, own.map(({ form }) => form).join(', '), cell(own[0]!.because)]]
      }),
    ),
    '## All rules',
    table(
      ['rule', ...forms.map((form) => titles[form])],
      rules.map(({ id, places }) => [id, ...forms.map((form) => String(places[form].length))]),
    ),
    '',
  ].join('\n\n')
}

function cell(text: string): string {
  return text.replace(/[|<>]/g, (character) => `\\${character}`)
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n')
}
