/** The search field and its list of hits. The index is loaded when the field gets the focus. */
import { excerpt } from '../search/excerpt.js'
import type { SearchRow } from '../search/search-rows.js'
import type { Hit, Search } from '../search/site-search.js'
import { element } from './dom.js'

async function loadSearch(): Promise<Search> {
  const [{ createSearch }, answer] = await Promise.all([
    import('../search/site-search.js'),
    fetch('search.json'),
  ])
  return createSearch((await answer.json()) as readonly SearchRow[])
}

export function search(): void {
  const input = document.querySelector<HTMLInputElement>('.search input')
  const found = document.querySelector<HTMLElement>('.search .found')
  if (input === null || found === null) return
  let loading: Promise<Search | undefined> | undefined
  // After a failure, the next key tries again.
  const load = () => (loading ??= loadSearch().catch(() => (loading = undefined)))
  const close = () => {
    found.hidden = true
  }
  const show = async () => {
    found.hidden = input.value.trim() === ''
    found.textContent = 'Searching…'
    const typed = input.value
    const find = await load()
    if (typed !== input.value) return
    const result = find?.(typed)
    if (result === undefined) found.textContent = 'The index can’t be loaded. Is the server still running?'
    else found.replaceChildren(...result.notes.map(noteWith), ...result.hits.map(linkTo))
  }
  input.addEventListener('focus', () => void load())
  input.addEventListener('input', () => void show())
  input.addEventListener('click', () => void (found.hidden && show()))
  input.form?.addEventListener('submit', (event) => {
    event.preventDefault()
    // The index may still be loading.
    void show().then(() => found.querySelector('a')?.click())
  })
  input.form?.addEventListener('keydown', (event) => {
    const links = [...found.querySelectorAll('a')]
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (step === 1 && found.hidden) return void show()
    if (step === undefined || links.length === 0) return
    event.preventDefault()
    const at = links.indexOf(document.activeElement as HTMLAnchorElement) + step
    ;(links[at] ?? input).focus()
  })
  found.addEventListener('click', close)
  document.addEventListener('click', (event) => {
    if (!input.form?.contains(event.target as Node)) close()
  })
  document.addEventListener('keydown', (event) => {
    if (event.key === 'Escape' && !found.hidden) {
      // The browser would also empty the field.
      event.preventDefault()
      if (found.contains(document.activeElement)) input.focus()
      close()
    }
    // As on other sites, a slash starts a search.
    if (event.key !== '/' || event.target instanceof HTMLInputElement) return
    event.preventDefault()
    input.focus()
  })
}

function linkTo({ row: { to, name, about, text, mark }, terms }: Hit): HTMLAnchorElement {
  const passage = excerpt(text, terms).map((chunk, at) => (at % 2 === 0 ? chunk : element('mark', {}, chunk)))
  // A table's first cell can list dozens of keys.
  const title = name.replace(/^(.{90}\S*) .*/, '$1 …')
  const small = element('small', {}, mark === undefined ? about : `${about} · ${mark}`)
  const content = [element('b', {}, title), ' ', small, element('div', {}, ...passage)]
  return element('a', { href: to, role: 'option' }, ...content)
}

/** A list box can only contain options. */
const noteWith = (text: string) => element('p', { role: 'option', ariaDisabled: 'true' }, text)
