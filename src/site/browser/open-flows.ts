/** Opens sequence diagrams ("message flows") and linked drawings on the current page. With a modifier key, the link works as usual. */
import { addFootnotes } from '../../diagram/footnotes.js'
import { inlineDiagram } from '../inline-diagram.js'
import { enlarge } from './enlarge-drawing.js'
import { element, fetchOpened, fetchText } from './dom.js'

export function openFlows(): void {
  document.addEventListener('click', (event) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null
    if (link === null || link.hasAttribute('download') || event.ctrlKey || event.metaKey || event.shiftKey)
      return
    const flow = link.dataset['flow']
    const drawing = /^(?!\w+:).*\.svg$/.exec(link.getAttribute('href') ?? '')?.[0]
    if (flow === undefined && drawing === undefined) return
    event.preventDefault()
    const name = flow ?? drawing!.replace(/^.*\//, '').replace('.svg', '')
    void (flow === undefined ? loadDrawing(drawing!) : drawFlow(flow)).then(
      (svg) => enlarge(svg, name),
      () => (location.href = link.href),
    )
  })
}

export const loadDrawing = async (address: string): Promise<SVGSVGElement> => parse(await fetchText(address))

async function drawFlow(file: string): Promise<SVGSVGElement> {
  const { scenarioFlow } = await import('./scenario-flow.js')
  return parse(scenarioFlow(await fetchOpened(file), file))
}

async function parse(svg: string): Promise<SVGSVGElement> {
  const { marks } = await import('./step-marks.js')
  const innerHTML = inlineDiagram(addFootnotes(svg, marks), 'flow')
  return element('div', { innerHTML }).querySelector('svg')!
}
