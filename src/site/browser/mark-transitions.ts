/** Hovering over a rule marks its transitions in the drawings beside it; a click on a transition goes to its rule. */

import { ruleOfClause } from '../../base/rules/rule-clauses.js'
import { enlarge } from './enlarge-drawing.js'

const ids = /[A-Z]+-\d+/g

export function markTransitions(): void {
  const diagrams = document.querySelector('aside')
  if (diagrams === null) return
  const carriers = new Map<string, Element[]>()
  // A poster has one phrase for all rules of an arrow.
  for (const arrow of document.querySelectorAll<SVGElement>('.diagram [data-rules]')) {
    const named = arrow.dataset['rules']?.match(ids) ?? []
    for (const id of named) carriers.set(id, [...(carriers.get(id) ?? []), arrow])
    const [first] = named
    if (first === undefined) continue
    arrow.classList.add('to-rule')
    arrow.addEventListener('click', () => (location.hash = first))
  }
  for (const span of diagrams.querySelectorAll('tspan.rule')) {
    const named = span.textContent?.match(ids) ?? []
    for (const id of named) carriers.set(id, [...(carriers.get(id) ?? []), span.parentElement!])
    const [first] = named
    if (first === undefined) continue
    span.classList.add('to-rule')
    span.addEventListener('click', () => (location.hash = first))
  }
  let marked: readonly Element[] = []
  const mark = (id: string) => {
    for (const element of marked) element.classList.remove('is-marked')
    marked = carriers.get(id) ?? []
    for (const element of marked) element.classList.add('is-marked')
  }
  /** Brings the first transition into view within the column, and leaves the text where it is. */
  const reveal = () => {
    const first = marked.find((each) => diagrams.contains(each))
    if (first === undefined || getComputedStyle(diagrams).position !== 'sticky') return
    const [inner, outer] = [first.getBoundingClientRect(), diagrams.getBoundingClientRect()]
    if (inner.top >= outer.top && inner.bottom <= outer.bottom) return
    diagrams.scrollBy({ top: inner.top - outer.top - outer.height / 3, behavior: 'smooth' })
  }
  for (const rule of document.querySelectorAll<HTMLElement>('section.rule')) {
    const show = () => {
      mark(rule.id)
      reveal()
    }
    rule.addEventListener('mouseenter', show)
    rule.addEventListener('focusin', show)
    const drawing = carriers
      .get(rule.id)
      ?.find((each) => diagrams.contains(each))
      ?.closest('svg')
    if (!drawing) continue
    // The style sheet shows this button where the drawings don't fit beside the text.
    const button = document.createElement('button')
    button.className = 'to-drawing'
    button.textContent = 'Show in the drawing'
    button.addEventListener('click', () => {
      mark(rule.id)
      enlarge(drawing, rule.id)
    })
    rule.append(button)
  }
  const followHash = () => {
    mark(ruleOfClause(location.hash.slice(1)))
    reveal()
  }
  addEventListener('hashchange', followHash)
  followHash()
}
