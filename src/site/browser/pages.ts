/** The scripts of all pages: sidebar, marked transitions, enlarged drawings, sources in place, search. */
import { enlargeDrawings } from './enlarge-drawing.js'
import { filterChecklist } from './filter-checklist.js'
import { followArrows } from './follow-arrows.js'
import { followReader } from './follow-reader.js'
import { markTransitions } from './mark-transitions.js'
import { openFlows } from './open-flows.js'
import { openFolds } from './open-folds.js'
import { search } from './search.js'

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
    void toggle(link)
  })
}

async function toggle(link: HTMLAnchorElement): Promise<void> {
  const next = link.nextElementSibling
  if (next?.classList.contains('opened')) {
    next.remove()
    return
  }
  const { path, line } = placeOf(link.hash)
  const lines = await sourceLines(path, line, 6)
  if (lines === null) {
    location.href = link.href
    return
  }
  const box = document.createElement('div')
  box.className = 'opened'
  const whole = document.createElement('a')
  whole.href = link.href
  whole.textContent = 'the entire file'
  box.append(lines, whole)
  link.after(box)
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

// Lines of a file of the repository, as elements, with the named one marked.

/** @returns null where the site doesn't have the file */
async function sourceLines(
  path: string,
  line: number | undefined,
  around = Infinity,
): Promise<HTMLElement | null> {
  const response = await fetch(`source/${path}.txt`)
  if (!response.ok) return null
  const list = document.createElement('ol')
  list.className = 'lines'
  const lines = (await response.text()).split('\n')
  const from = Math.max(0, (line ?? 1) - 1 - around)
  list.start = from + 1
  for (const [at, text] of lines.slice(from, (line ?? 1) + around).entries()) {
    const item = document.createElement('li')
    const code = document.createElement('code')
    code.textContent = text === '' ? ' ' : text
    item.append(code)
    if (from + at + 1 === line) item.className = 'is-meant'
    list.append(item)
  }
  return list
}

/** `src/core/session/session-ids.ts:33`. */
function placeOf(hash: string): { readonly path: string; readonly line: number | undefined } {
  const [, path = '', line] = /^#?(.*?)(?::(\d+))?$/.exec(decodeURIComponent(hash)) ?? []
  return { path, line: line === undefined ? undefined : Number(line) }
}
