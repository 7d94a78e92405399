/** The diagram area of `run-page.tsx`: the one-slide overview if there is one, or the full diagram with zoom. */
import { useLayoutEffect, useState } from 'preact/hooks'
import { type Shape, showsState } from '../../../diagram/overview/overview.js'
import { overviewFile, overviews } from '../../../diagram/overview/overviews.js'
import { explainDimmed } from '../../run/explain-dimmed.js'
import { activeStates } from '../../run/moves.js'
import { type Run, stateAfter } from '../../run/run-address.js'
import type { RunState } from '../../run/runnable.js'
import { runnables } from '../../run/runnables.js'
import { ClickableDiagram, type Zoom } from './clickable-diagram.js'
import type { MovesProps } from './next-steps.js'

const zoomStep = 1.25
const [minWidth, maxWidth] = [200, 4000]

export function RunStage({ run, before, moves, take }: MovesProps & { run: Run; before: RunState }) {
  const fullDiagram = runnables.get(run.fullDiagram)!
  const state = stateAfter(run)
  const active = activeStates(state)
  const shape = useShape()
  const [wantsFullDiagram, setWantsFullDiagram] = useState(location.search === '?full')
  useLayoutEffect(
    () => history.replaceState(null, '', `run.html${wantsFullDiagram ? '?full' : ''}${location.hash}`),
    [wantsFullDiagram],
  )
  const [zoom, setZoom] = useState<Zoom>('legible')
  const layout = overviews.get(run.fullDiagram)
  const fitsOverview = layout !== undefined && active.every((id) => showsState(layout, id))
  const isOverview = fitsOverview && !wantsFullDiagram
  const file = isOverview ? overviewFile(run.fullDiagram, shape) : `poster-${run.fullDiagram}.svg`
  const zoomBy = (factor: number) => {
    const drawing = document.querySelector<SVGSVGElement>('.running svg')
    if (drawing === null) return
    // The width on screen: `a` is the SVG's current horizontal scale.
    const width = drawing.viewBox.baseVal.width * drawing.getScreenCTM()!.a
    setZoom(Math.min(Math.max(width * factor, minWidth), maxWidth))
  }
  return (
    <>
      <div class="stage-tools">
        {fitsOverview && (
          <button onClick={() => setWantsFullDiagram(isOverview)}>
            {isOverview ? 'Full diagram' : 'Overview'}
          </button>
        )}
        {!isOverview && (
          <>
            <button onClick={() => setZoom('fit')}>Fit</button>
            <button aria-label="Zoom out" onClick={() => zoomBy(1 / zoomStep)}>
              −
            </button>
            <button aria-label="Zoom in" onClick={() => zoomBy(zoomStep)}>
              +
            </button>
          </>
        )}
        {layout !== undefined && !fitsOverview && <span>The overview omits this state.</span>}
        {fullDiagram.packets && <Packets queues={fullDiagram.packets(state)} moves={moves} take={take} />}
      </div>
      <ClickableDiagram
        key={file}
        file={file}
        zoom={isOverview ? 'fit' : zoom}
        active={active}
        before={activeStates(before)}
        last={run.path.at(-1)}
        moves={moves}
        take={take}
        explain={(ids) => explainDimmed(fullDiagram, state, moves, ids)}
      />
    </>
  )
}

const phone = matchMedia('(width <= 560px)')

function useShape(): Shape {
  const [isPhone, setIsPhone] = useState(phone.matches)
  useLayoutEffect(() => {
    const update = () => setIsPhone(phone.matches)
    phone.addEventListener('change', update)
    return () => phone.removeEventListener('change', update)
  }, [])
  return isPhone ? 'narrow' : 'wide'
}

/** The connection between leader and follower. A click delivers the oldest packet of a direction. */
const Packets = ({ queues, moves, take }: MovesProps & { queues: readonly (readonly string[])[] }) => (
  <div class="packets">
    {queues.map((queue, to) => {
      const move = moves.find(({ offer }) => offer.isPacket === true && offer.to === to)
      return (
        <div>
          <b>{to === 0 ? 'Leader ←' : '→ Follower'}</b>
          <button aria-disabled={move === undefined} onClick={() => move && take(move)}>
            {queue[0] ?? 'no packet'}
          </button>
          {queue.length > 1 && <span title={queue.slice(1).join(', ')}>{queue.length - 1} more</span>}
        </div>
      )
    })}
  </div>
)
