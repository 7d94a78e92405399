/** Scrolls a list to its current row. Within the list alone: the page stays where it is. */
export function revealCurrent(list: HTMLElement | null): void {
  const current = list?.querySelector('[aria-current]')
  if (list === null || !current) return
  const [inner, outer] = [current.getBoundingClientRect(), list.getBoundingClientRect()]
  if (inner.top < outer.top || inner.bottom > outer.bottom)
    list.scrollTop += inner.top - outer.top - outer.height / 2
}
