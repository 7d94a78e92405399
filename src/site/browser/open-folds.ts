/** Opens folded content when a link leads into it, when the reader returns to it, and a chapter's machines when they fit beside its text. */

export function openFolds(): void {
  openMachinesBeside()
  addEventListener('hashchange', openTarget)
  // A link to the current address fires no `hashchange`.
  document.addEventListener('click', ({ target }) => {
    if (target instanceof Element && target.closest('a')?.href === location.href) openTarget()
  })
  openTarget()
  restoreFolds()
}

/** A browser that loads a page again restores its scroll position, which is right only with the same folds. */
function restoreFolds(): void {
  const folds = [...document.querySelectorAll('details')]
  const key = `folds of ${location.pathname}`
  addEventListener('pagehide', () =>
    sessionStorage.setItem(key, folds.map(({ open }) => Number(open)).join('')),
  )
  const [{ type }] = performance.getEntriesByType('navigation') as [PerformanceNavigationTiming]
  if (type !== 'navigate')
    for (const [at, fold] of folds.entries()) fold.open ||= sessionStorage.getItem(key)?.[at] === '1'
}

function openTarget(): void {
  const target = document.getElementById(location.hash.slice(1))
  if (target === null) return
  const folds = [...document.querySelectorAll<HTMLDetailsElement>('details:not([open])')].filter(
    (fold) => fold.contains(target) || fold === target.firstElementChild,
  )
  for (const fold of folds) fold.open = true
  if (folds.length > 0) target.scrollIntoView()
}

function openMachinesBeside(): void {
  const fold = document.querySelector<HTMLDetailsElement>('#machines > .fold')
  if (fold === null) return
  const wide = matchMedia(document.querySelector<HTMLLinkElement>('link[href="beside.css"]')!.media)
  const open = () => (fold.open ||= wide.matches)
  wide.addEventListener('change', open)
  open()
}
