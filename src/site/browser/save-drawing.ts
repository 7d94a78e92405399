/** Turns a drawing of the page into an SVG file that looks the same elsewhere. */

/** The CSS properties that come from the site's style sheet, and must be inlined. */
const looks = [
  'fill',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'font-family',
  'font-size',
  'font-weight',
  'font-style',
] as const

/** Serializes the SVG with the light theme's styles inlined. Its copy is attached briefly, so that styles can be computed. */
export function standaloneSvg(drawing: SVGSVGElement): string {
  const copy = drawing.cloneNode(true) as SVGSVGElement
  copy.style.colorScheme = 'light'
  drawing.after(copy)
  const elements = [...copy.querySelectorAll<SVGElement>('rect, circle, path, text, tspan')]
  const read = elements.map((element) => {
    const style = getComputedStyle(element)
    return looks.map((look) => style.getPropertyValue(look))
  })
  copy.remove()
  elements.forEach((element, at) =>
    looks.forEach((look, which) => {
      const isOfText = look.startsWith('font')
      if (isOfText === element.matches('text, tspan') || look === 'fill')
        element.setAttribute(look, read[at]![which]!)
    }),
  )
  const { x, y, width, height } = drawing.viewBox.baseVal
  copy.insertAdjacentHTML('afterbegin', `<rect x="${x}" y="${y}" width="100%" height="100%" fill="#fff"/>`)
  copy.removeAttribute('style')
  copy.setAttribute('width', String(width))
  copy.setAttribute('height', String(height))
  return new XMLSerializer().serializeToString(copy)
}
