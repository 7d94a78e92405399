/** A click on an arrow, a label or an id in any drawing leads to its rule, on whichever page that is. */
import { ruleOfClause } from '../../base/rules/rule-clauses.js'

export const pageOfRule = (id: string): string => `${id.slice(0, id.lastIndexOf('-')).toLowerCase()}.html`

export function followArrows(): void {
  document.addEventListener('click', (event) => {
    // The explorer's sequence diagram is in a shadow root, which hides the event's target.
    const [target] = event.composedPath()
    // In a full diagram that runs, a click takes the step.
    if (!(target instanceof SVGElement) || target.closest('.running') !== null) return
    const part = target.closest<SVGElement>('[data-cites], svg .rule, .footnotes')
    const [id] = /[A-Z]+-\d+[a-z]?/.exec(part?.dataset['cites'] ?? part?.textContent ?? '') ?? []
    if (id === undefined) return
    const rule = ruleOfClause(id)
    target.closest('dialog')?.close()
    const address = `${document.getElementById(rule) === null ? pageOfRule(rule) : ''}#${rule}`
    // Leaving the explorer would lose a file that the reader has opened in it.
    if (document.querySelector('#explorer') === null) location.assign(address)
    else open(address)
  })
}
