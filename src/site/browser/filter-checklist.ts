/** Filters the checklist by conformance class. The address keeps the choice: `?class=Peer`. */
import { classes } from '../../base/rules/rule-clauses.js'
import { element } from './dom.js'

export function filterChecklist(): void {
  const checklist = document.querySelector('.checklist')
  if (checklist === null) return
  const chosen = new URLSearchParams(location.search).get('class')
  const select = document.createElement('select')
  for (const name of ['all', ...Object.keys(classes)])
    select.add(new Option(name, name, false, name === chosen))
  const count = document.createElement('output')
  const filter = () => {
    showClass(checklist, select.value)
    count.value = `${checklist.querySelectorAll('.requirement:not(.is-context)').length} requirements`
  }
  select.addEventListener('change', () => {
    history.replaceState(null, '', `?class=${select.value}`)
    filter()
  })
  checklist.prepend(element('label', {}, 'Class ', select), ' ', count)
  filter()
}

function showClass(checklist: Element, name: string): void {
  const isChosen = ({ dataset }: HTMLElement) => name === 'all' || dataset['class'] === name
  for (const rule of checklist.querySelectorAll('.listed-rule')) {
    const clauses = [...rule.querySelectorAll<HTMLElement>('.requirement')]
    for (const [at, clause] of clauses.entries()) {
      // A clause such as "It MUST do the same" can't be read without those before it.
      clause.hidden = !clauses.slice(at).some(isChosen)
      clause.classList.toggle('is-context', !isChosen(clause))
    }
  }
  for (const group of checklist.querySelectorAll<HTMLElement>('section, .listed-rule'))
    group.hidden = group.querySelector('.requirement:not([hidden])') === null
  for (const link of checklist.querySelectorAll<HTMLAnchorElement>('nav a'))
    link.hidden = checklist.querySelector(`[hidden] > ${link.hash}`) !== null
}
