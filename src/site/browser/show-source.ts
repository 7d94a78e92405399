/** The page of sources: the file that the address names, at its line. */
import { placeOf, sourceLines } from './source-lines.js'

export function showSource(): void {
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
