/** Pushes each URL of an interactive page onto the browser's history, so that the back button works. */

/** Tags the history entries that the page has written, to tell them from URLs that the user has entered. */
interface HistoryTag {
  readonly isKept: true
}

const isKept = (state: unknown): state is HistoryTag => (state as HistoryTag | null)?.isKept === true

export function keepAddress(hash: string): void {
  const state: HistoryTag = { isKept: true }
  // The first address only completes the one with which the page was opened.
  if (!isKept(history.state)) history.replaceState(state, '', hash)
  else if (hash !== location.hash) history.pushState(state, '', hash)
}

/** Calls back when the reader goes back or forward to an earlier address of the page. */
export function onWayBack(show: () => void): () => void {
  const follow = ({ state }: PopStateEvent) => {
    if (isKept(state)) show()
  }
  addEventListener('popstate', follow)
  return () => removeEventListener('popstate', follow)
}

/** Calls back when the reader enters another address. */
export function onOtherAddress(open: () => void): void {
  addEventListener('hashchange', () => {
    if (!isKept(history.state)) open()
  })
}
