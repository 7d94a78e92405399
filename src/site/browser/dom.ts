/** Small steps that the scripts of several pages take. */

export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
  ...content: readonly (string | Node)[]
): HTMLElementTagNameMap[Tag] {
  const created = Object.assign(document.createElement(tag), properties)
  created.append(...content)
  return created
}

/** Removes an element's placeholder, so that Preact can render into it. */
export function emptied(selector = '#explorer'): Element {
  const box = document.querySelector(selector)!
  box.replaceChildren()
  return box
}

export async function fetchText(address: string): Promise<string> {
  const response = await fetch(address)
  if (!response.ok) throw new Error(`${decodeURIComponent(address.replace(/^opened\//, ''))}: no such file`)
  return response.text()
}

export const fetchOpened = (file: string) => fetchText(`opened/${encodeURIComponent(file)}`)

export function download(name: string, type: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text], { type }))
  element('a', { href, download: name }).click()
  setTimeout(() => URL.revokeObjectURL(href), 10_000)
}

/** Scrolls a frame until a part is in its middle, unless it is in view with `below` pixels under it. The page stays where it is. */
export function reveal(
  frame: Element | null,
  part = frame?.querySelector('[aria-current]'),
  below = 0,
): void {
  if (!frame || !part) return
  const [inner, outer] = [part.getBoundingClientRect(), frame.getBoundingClientRect()]
  if (inner.top < outer.top || inner.bottom + below > outer.bottom)
    frame.scrollTop += inner.top - outer.top - (outer.height - inner.height - below) / 2
  if (inner.width < outer.width && (inner.left < outer.left || inner.right > outer.right))
    frame.scrollLeft += inner.left - outer.left - (outer.width - inner.width) / 2
}
