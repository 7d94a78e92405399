/** Keeps the sidebar at the reader's place: it shows the current page, and marks the current section in its outline. */

/** A section is current once its heading has reached this share of the screen's height. */
const readingLine = 0.25
/** The pixels that the sidebar shows around the current link. */
const margin = 48

export function followReader(): void {
  const sidebar = document.querySelector<HTMLElement>('#sidebar')!
  const page = sidebar.querySelector<HTMLElement>('[aria-current=page]')
  if (page === null) return
  const links = [...sidebar.querySelectorAll<HTMLAnchorElement>('.outline a')]
  let current: HTMLElement | undefined
  // `scrollIntoView` would also move the place from which Tab continues.
  const reveal = ({ offsetTop, offsetHeight }: HTMLElement) => {
    const min = offsetTop + offsetHeight + margin - sidebar.clientHeight
    sidebar.scrollTop = Math.min(offsetTop - margin, Math.max(min, sidebar.scrollTop))
  }
  const revealPage = () => {
    reveal(links.at(-1) ?? page.parentElement!)
    reveal(current ?? page)
  }
  const mark = () => {
    const found = findCurrent(links)
    if (found === current) return
    current?.removeAttribute('aria-current')
    found?.setAttribute('aria-current', 'location')
    current = found
    reveal(current ?? page)
  }
  for (const link of links) link.addEventListener('click', () => sidebar.togglePopover(false))
  for (const type of ['scroll', 'resize', 'hashchange']) addEventListener(type, mark)
  sidebar.addEventListener('toggle', revealPage)
  revealPage()
  mark()
}

function findCurrent(links: readonly HTMLAnchorElement[]): HTMLElement | undefined {
  const isAtEnd = scrollY > 0 && scrollY + innerHeight >= document.documentElement.scrollHeight - 1
  // The last headings can't scroll up to the reading line.
  const line = innerHeight * (isAtEnd ? 1 : readingLine)
  const reached = links.flatMap((link) => {
    const start = document.getElementById(link.getAttribute('href')!.slice(1))!
    const { top } = start.getBoundingClientRect()
    // Drawings beside the text are no section of it.
    return top <= line && getComputedStyle(start).position !== 'sticky' ? [{ link, top }] : []
  })
  // A short section that the reader has chosen wins over the next one.
  return (reached.find(({ link, top }) => top >= 0 && link.hash === location.hash) ?? reached.at(-1))?.link
}
