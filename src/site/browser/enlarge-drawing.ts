/** A lightbox for the site's diagrams: opens an SVG in a dialog, where it can be zoomed, saved, or printed on A3. */
import { download, element } from './dom.js'
import { standaloneSvg } from './save-drawing.js'

const zoomStep = 1.25
/** A small drawing isn't blown up more than this. */
const largestFit = 1.6
/** The scale at which text is comfortable to read. */
const legible = 1.2
/** The scale below which nothing can be read. */
const illegible = 0.6

export function enlarge(drawing: SVGSVGElement, name: string): void {
  const dialog = element('dialog', { className: 'enlarged', ariaLabel: name })
  const copy = copyOf(drawing)
  const { width, height } = drawing.viewBox.baseVal
  const smallest = Number.parseFloat(copy.style.minWidth) / width || 1
  copy.style.minWidth = ''
  const view = element('div', { className: 'view', tabIndex: 0 }, copy)

  let scale = 1
  /** Zooms around the centre of the view. */
  const zoom = (to: number) => {
    const middle = [view.scrollLeft + view.clientWidth / 2, view.scrollTop + view.clientHeight / 2]
    const [x = 0, y = 0] = middle.map((each) => (each * to) / scale)
    scale = to
    copy.style.width = `${width * scale}px`
    view.scrollTo(x - view.clientWidth / 2, y - view.clientHeight / 2)
  }
  const fit = () => zoom(Math.min(view.clientWidth / width, view.clientHeight / height, largestFit) || 1)
  const goToCurrent = () => {
    zoom(Math.max(scale, legible))
    copy.querySelector('.is-current')?.scrollIntoView({ block: 'center', inline: 'center' })
  }

  const tools = element('div', { className: 'tools' })
  const tool = (text: string, onclick: () => void, ariaLabel = text) =>
    tools.append(element('button', { ariaLabel, onclick }, text))
  tool('Fit', fit, 'Fit the diagram')
  tool('−', () => zoom(scale / zoomStep), 'Smaller')
  tool('+', () => zoom(scale * zoomStep), 'Larger')
  if (copy.querySelector('.is-current') !== null) tool('Current state', goToCurrent)
  const file = `${name.trim().replaceAll(/[^\w.-]+/g, '-')}.svg`
  tool('Save', () => download(file, 'image/svg+xml', standaloneSvg(copy)), 'Save as SVG')
  tool('Print', () => print(), 'Print on A3')
  tool('Close', () => dialog.close())

  // While it is open, the printer gets the drawing alone.
  const paper = `@page { size: A3 ${width > height ? 'landscape' : 'portrait'}; margin: 10mm }`

  dialog.append(element('style', {}, paper), tools, view)
  dialog.addEventListener('click', ({ target }) => {
    if (target === dialog) dialog.close()
  })
  dialog.addEventListener('keydown', ({ key }) => {
    if (key === '+' || key === '=') zoom(scale * zoomStep)
    if (key === '-') zoom(scale / zoomStep)
    if (key === '0') fit()
  })
  dialog.addEventListener('close', () => dialog.remove())
  document.body.append(dialog)
  dialog.showModal()
  fit()
  // A large drawing opens with legible text, at its top. An overview's narrow shape fits a phone.
  if (scale < smallest && copy.querySelector('.is-narrow') === null) {
    zoom(Math.max(smallest, Math.min(view.clientWidth / width, legible)))
    view.scrollTo(0, 0)
  }
  copy.querySelector('.is-marked')?.scrollIntoView({ block: 'center', inline: 'center' })
}

/** A copy with its own ids for the arrowheads. Printing hides the page, and markers in a hidden SVG aren't rendered. */
function copyOf(drawing: SVGSVGElement): SVGSVGElement {
  const innerHTML = drawing.outerHTML.replaceAll(/(id="|url\(#|url\(&quot;#)(head[\w-]*)/g, '$1$2-larger')
  return element('div', { innerHTML }).querySelector('svg')!
}

/** Gives each drawing of a page a button for it. */
export function enlargeDrawings(): void {
  for (const holder of document.querySelectorAll('.drawn > .about')) {
    const drawing = holder.parentElement!.querySelector('svg')
    if (drawing === null) continue
    const name = holder.querySelector('.name')!.textContent
    const onclick = () => enlarge(drawing, name)
    holder.append(' ', element('button', { ariaLabel: `${name}, larger`, onclick }, 'Larger'))
    // A phone shows a full diagram too small to aim at its arrows, so a touch enlarges it.
    drawing.addEventListener(
      'click',
      (event) => {
        if (drawing.clientWidth > drawing.viewBox.baseVal.width * illegible) return
        event.stopPropagation()
        enlarge(drawing, name)
      },
      { capture: true },
    )
  }
}
