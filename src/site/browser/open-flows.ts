/** Opens sequence diagrams ("message flows") and linked drawings on the current page. With a modifier key, the link works as usual. */
import { inlineDiagram } from '../inline-diagram.js'
import { enlarge } from './enlarge-drawing.js'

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
    void (flow === undefined ? textOf(drawing!) : drawFlow(flow)).then(
      (svg) => show(svg, name),
      () => (location.href = link.href),
    )
  })
}

async function drawFlow(file: string): Promise<string> {
  const { scenarioFlow } = await import('./scenario-flow.js')
  return scenarioFlow(await textOf(`opened/${file}`), file)
}

async function textOf(address: string): Promise<string> {
  const answer = await fetch(address)
  if (!answer.ok) throw new Error(`there is no ${address} here`)
  return answer.text()
}

function show(svg: string, name: string): void {
  const holder = document.createElement('div')
  holder.innerHTML = inlineDiagram(svg, 'flow')
  enlarge(holder.querySelector('svg')!, name)
}
