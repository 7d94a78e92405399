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

/** In pixels, how far a pointer may miss a thin or dashed arrow. */
const reach = 8

/** The part of a drawing that an event is aimed at: its target, or else the part nearest to the pointer. */
export function findPartNear(event: Event, selector: string): SVGGElement | null {
  const [target] = event.composedPath()
  if (!(target instanceof SVGElement)) return null
  let part = target.closest<SVGGElement>(selector)
  if (!(event instanceof MouseEvent)) return part
  // Searches along a spiral.
  for (let turn = 0; part === null && turn < reach * 12; turn++) {
    const [x, y] = [Math.cos(turn / 2), Math.sin(turn / 2)].map((share) => share * Math.ceil((turn + 1) / 12))
    const near = (target.getRootNode() as Document).elementFromPoint(event.clientX + x!, event.clientY + y!)
    part = near?.closest(selector) ?? null
  }
  return part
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
