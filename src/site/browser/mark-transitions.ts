/** Hovering over a rule marks its transitions in the drawings beside it. A button opens the simplest picture that has one. */
import { ruleOfClause } from '../../base/rules/rule-clauses.js'
import { enlarge } from './enlarge-drawing.js'
import { loadDrawing } from './open-flows.js'
import { element, reveal } from './dom.js'

/** The width in pixels up to which the style sheet shows an overview's narrow shape. */
const maxNarrowWidth = 560

export function markTransitions(): void {
  const page = document.querySelector('.page')!
  const show = (id: string) => {
    mark(page, id)
    const first = document.querySelector('aside tspan.is-marked')
    const column = first?.closest('aside')
    if (column && getComputedStyle(column).position === 'sticky') reveal(column, first)
  }
  for (const rule of document.querySelectorAll<HTMLElement>('section.rule')) {
    rule.addEventListener('mouseenter', () => show(rule.id))
    rule.addEventListener('focusin', () => show(rule.id))
    const drawings = rule.querySelector<HTMLElement>('[data-drawings]')?.dataset['drawings']
    if (drawings !== undefined) offerDrawing(rule, JSON.parse(drawings) as Record<string, string>)
  }
  const followHash = () => show(ruleOfClause(location.hash.slice(1)))
  addEventListener('hashchange', followHash)
  followHash()
}

/** Marks the parts that cite a rule or a clause. Of an arrow with several phrases, only the matching ones are marked. */
function mark(within: Element, id: string): void {
  for (const part of within.querySelectorAll<SVGElement>('[data-cites]')) {
    const isCited = part.dataset['cites']!.split(' ').some((each) => each === id || ruleOfClause(each) === id)
    part.classList.toggle('is-marked', isCited && part.querySelectorAll('[data-cites]').length < 2)
  }
}

/** @param files the simplest picture by id: of the rule, and of each clause that a transition names */
function offerDrawing(rule: HTMLElement, files: Readonly<Record<string, string>>): void {
  // The style sheet hides this button where the drawings fit beside the text.
  const button = element(
    'button',
    { className: 'to-drawing', onclick: () => open(rule.id) },
    'Show in the diagram',
  )
  const open = (id: string): void =>
    void openDrawing(files[id]!, id).catch(
      () => (button.textContent = 'The diagram can’t be loaded. Try again'),
    )
  rule.append(button)
  const linked = location.hash.slice(1)
  if (location.search === '?drawing' && ruleOfClause(linked) === rule.id)
    open(linked in files ? linked : rule.id)
}

async function openDrawing(file: string, id: string): Promise<void> {
  const isNarrow = file.startsWith('overview-') && innerWidth <= maxNarrowWidth
  const drawing = await loadDrawing(`docs/diagrams/${isNarrow ? file.replace('.svg', '.narrow.svg') : file}`)
  mark(drawing, id)
  enlarge(drawing, id)
}
