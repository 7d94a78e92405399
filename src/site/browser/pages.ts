/** The scripts of all pages: sidebar, marked transitions, enlarged drawings, sources in place, search. */
import { enlargeDrawings } from './enlarge-drawing.js'
import { filterChecklist } from './filter-checklist.js'
import { followArrows } from './follow-arrows.js'
import { followReader } from './follow-reader.js'
import { markTransitions } from './mark-transitions.js'
import { openFlows } from './open-flows.js'
import { openFolds } from './open-folds.js'
import { search } from './search.js'
import { element, fetchText } from './dom.js'

openFolds()
markTransitions()
followArrows()
enlargeDrawings()
filterChecklist()
openFlows()
openPlaces()
search()
showSource()
skipToContent()
followReader()
startAnimation()

/** Moves the focus to the content without changing the address, which may contain a path. */
function skipToContent(): void {
  document.querySelector('.skip')?.addEventListener('click', (event) => {
    event.preventDefault()
    document.querySelector<HTMLElement>('#main')?.focus()
  })
}

/** Makes the landing page's link to the animated tutorial open its first chapter, and play it. */
function startAnimation(): void {
  document.querySelector('.doors a[href^="#chapter="]')?.addEventListener('click', (event) => {
    const chapter = document.querySelector<HTMLElement>('.chapters button')
    if (chapter === null) return
    event.preventDefault()
    chapter.click()
    // Waits one frame, until the new chapter is rendered.
    requestAnimationFrame(() => document.querySelector<HTMLElement>('.play')?.click())
  })
}

/** A click on a `file:line` link (a "place") shows those lines below the rule. With a modifier key, it opens the whole file. */
function openPlaces(): void {
  document.addEventListener('click', (event) => {
    const link = event.target instanceof Element ? event.target.closest<HTMLAnchorElement>('a.place') : null
    if (link === null || event.ctrlKey || event.metaKey || event.shiftKey) return
    event.preventDefault()
    // The second click of a double click would come before the lines have loaded.
    if (event.detail < 2) void toggle(link)
  })
}

async function toggle(link: HTMLAnchorElement): Promise<void> {
  const next = link.nextElementSibling
  if (next?.classList.contains('opened')) return next.remove()
  const { path, line } = placeOf(link.hash)
  const lines = await sourceLines(path, line, 6)
  if (lines === null) return location.assign(link.href)
  link.after(
    element('div', { className: 'opened' }, lines, element('a', { href: link.href }, 'the entire file')),
  )
}

/** The page of sources: the file that the address names, at its line. */
function showSource(): void {
  const box = document.querySelector('#source')
  const title = document.querySelector('#file')
  if (box === null || title === null) return
  const show = async () => {
    const { path, line } = placeOf(location.hash)
    if (path === '') {
      box.textContent = 'Choose a file below a rule.'
      return
    }
    title.textContent = path
    const lines = await sourceLines(path, line)
    box.replaceChildren(lines ?? 'This file isn’t part of the site. It is in the repository.')
    lines?.querySelector('.is-meant')?.scrollIntoView({ block: 'center' })
  }
  addEventListener('hashchange', () => void show())
  void show()
}

/** Lines of a file, with the named one marked; null if the site doesn't have the file. */
async function sourceLines(
  path: string,
  line: number | undefined,
  around = Infinity,
): Promise<HTMLElement | null> {
  const source = await fetchText(`source/${path}.txt`).catch(() => null)
  if (source === null) return null
  const from = Math.max(0, (line ?? 1) - 1 - around)
  const lines = source.split('\n').slice(from, (line ?? 1) + around)
  const items = lines.map((text, at) =>
    element('li', { className: from + at + 1 === line ? 'is-meant' : '' }, element('code', {}, text || ' ')),
  )
  return element('ol', { className: 'lines', start: from + 1 }, ...items)
}

/** `src/core/session/session-ids.ts:33`. */
function placeOf(hash: string): { readonly path: string; readonly line: number | undefined } {
  const [, path = '', line] = /^#?(.*?)(?::(\d+))?$/.exec(decodeURIComponent(hash)) ?? []
  return { path, line: line === undefined ? undefined : Number(line) }
}
