/** A click on a place shows its lines below the rule. With a modifier key, the link opens the whole file. */
import { placeOf, sourceLines } from './source-lines.js'

export function openPlaces(): void {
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
  whole.textContent = 'the whole file'
  box.append(lines, whole)
  link.after(box)
}
