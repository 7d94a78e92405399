/** Finds the places in Apache's source that implement a rule, as the spec's pages record them. */
import { readSpecPage } from '../rules/spec-page.js'
import { rules, specPage } from './read-rules.js'

/** This section of a chapter maps the others to Apache's classes. It requires nothing. */
export const sourceHeading = "In Apache's source"

/** The classes and methods of the rule's section, and those of its deviations. Empty for a rule that the spec doesn't have. */
export function findApacheCode(id: string): readonly string[] {
  const rule = rules().get(id)
  if (rule === undefined) return []
  const page = specPage(rule.file)
  const section =
    page
      .split('\n')
      .slice(0, rule.line)
      .findLast((line) => line.startsWith('## ')) ?? ''
  const links = [rule.heading, section.slice(3).trimEnd()].map((heading) => `[${heading}]`)
  const ofSection = readSpecPage(page)
    .rows.filter(
      ({ heading, cells }) =>
        heading === sourceHeading && links.some((link) => cells['section']!.includes(link)),
    )
    .map(({ cells }) => cells["Apache's code"]!)
  const ofDeviations = rule.text.match(/(?<= Code: )`[^`]+`(, `[^`]+`)*/g) ?? []
  return [
    ...new Set([...ofSection, ...ofDeviations].flatMap((names) => names.replaceAll('`', '').split(', '))),
  ]
}
