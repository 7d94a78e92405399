/** A click or Enter on an arrow, a label or an id in any drawing leads to its rule or clause. If it has several, the reader chooses. */
import { element, fetchText, findPartNear } from './dom.js'

export const pageOfRule = (id: string): string => `${id.slice(0, id.lastIndexOf('-')).toLowerCase()}.html`

export function followArrows(): void {
  for (const part of document.querySelectorAll<SVGElement>('.drawn [data-cites]:not(:has([data-cites]))')) {
    part.tabIndex = 0
    part.role = 'link'
    const lines = [...part.childNodes].map((line) => line.textContent)
    part.ariaLabel = `${lines.join(' ')} (${part.dataset['cites']})`
    part.closest('svg')!.role = 'group'
  }
  document.addEventListener('click', follow)
  document.addEventListener('keydown', (event) => event.key === 'Enter' && follow(event))
}

function follow(event: Event): void {
  // The explorer's sequence diagram is in a shadow root, which hides the event's target.
  const [target] = event.composedPath()
  // In a full diagram that runs, a click takes the step.
  if (!(target instanceof SVGElement) || target.closest('.running') !== null) return
  const part = findPartNear(event, '[data-cites], svg .rule, .footnotes')
  const rules = [...new Set((part?.dataset['cites'] ?? part?.textContent)?.match(/[A-Z]+-\d+(?:[a-z]\b)?/g))]
  if (rules.length === 0) return
  event.preventDefault()
  // Leaving the explorer would lose a file that the reader has opened in it.
  const tab = document.querySelector('#explorer') === null ? '' : '_blank'
  const onclick = () => document.querySelectorAll('dialog').forEach((dialog) => dialog.close())
  const links = rules.map((rule) => {
    const href = `${document.getElementById(rule) === null ? pageOfRule(rule) : ''}#${rule}`
    return element('a', { href, target: tab, onclick }, rule)
  })
  if (links.length === 1) return links[0]!.click()
  for (const link of links)
    loadClause(link.text).then(
      ({ textContent }) => link.append(`: ${textContent}`),
      () => {},
    )
  const ariaLabel = 'This step follows several rules.'
  const dialog = element(
    'dialog',
    { className: 'cited', ariaLabel, onclose: () => dialog.remove() },
    ariaLabel,
    ...links,
  )
  dialog.setAttribute('closedby', 'any')
  document.body.appendChild(dialog).showModal()
}

const pages = new Map<string, Document>()

/** A clause, with its lists and tables, from its page. */
export async function loadClause(id: string): Promise<Element> {
  const name = pageOfRule(id)
  if (!pages.has(name)) pages.set(name, new DOMParser().parseFromString(await fetchText(name), 'text/html'))
  const clause = pages.get(name)!.querySelector(`#${id}.clause, #${id} .clause`)!
  for (const extra of clause.querySelectorAll('.letter, .class-mark, .drawn')) extra.remove()
  for (const link of clause.querySelectorAll('a')) {
    link.href = link.getAttribute('href')!.replace(/^#/, `${name}#`)
    link.target = '_blank'
  }
  return clause
}
