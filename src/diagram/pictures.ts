/** Paginates a state diagram for `draw.ts`. If it is too large, compound states are collapsed ("closed"), and each gets a picture of its own. */
import { allStates, type Chart, type ChartState } from './chart.js'
import { fits, page, place, placeTightly, type Drawing } from './layout.js'
import { closable, isWithin, viewOf } from './view.js'

export interface Picture {
  /** Path of the drawn state; empty for the whole machine. */
  readonly part: string
  readonly drawing: Drawing
}

/** The pictures of a machine, outermost first. */
export async function picturesOf(chart: Chart, focus: ChartState = chart.root): Promise<Picture[]> {
  const candidates = closable(focus)
  let closed: readonly ChartState[] = []
  for (;;) {
    const view = viewOf(chart, focus, new Set(closed.map(({ path }) => path)))
    const drawing = await place(view)
    const next = fits(drawing) ? undefined : candidates.shift()
    if (next !== undefined) {
      closed = [...closed.filter(({ path }) => !isWithin(path, next.path)), next]
      continue
    }
    const inOrder = allStates(focus).filter((state) => closed.includes(state))
    const narrow = drawing.width > page.width ? await placeTightly(view) : drawing
    const pictures: Picture[] = [{ part: focus.path, drawing: narrow }]
    for (const state of inOrder) pictures.push(...(await picturesOf(chart, state)))
    return pictures
  }
}
