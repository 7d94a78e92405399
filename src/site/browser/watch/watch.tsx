/** The entry script of the page that plays the animations, with the list of chapters. */
import { render } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { chapters } from '../../animation/chapters/index.js'
import { Player } from '../../animation/player.js'
import { keepAddress, onOtherAddress, onWayBack } from '../kept-addresses.js'
import { readWatched, type CurrentAnimation, writeWatched } from './watch-address.js'
import { WatchPage } from './watch-page.js'
import { scenarioSource } from '../../scenario-links.js'

function Watch({ first }: { readonly first: CurrentAnimation }) {
  const [watched, setWatched] = useState(first)
  useLayoutEffect(() => {
    const show = (): void => void readWatched(location.hash).then(setWatched)
    onOtherAddress(show)
    return onWayBack(show)
  }, [])
  const { source, isOpening = false } = watched
  // A wide screen shows the list of chapters and the chosen animation. If only one fits, it is the animation.
  useLayoutEffect(() => {
    if (isOpening || innerWidth <= 900) return
    for (const part of document.querySelectorAll('.chapter-list, .film'))
      part.scrollIntoView({ block: 'nearest' })
  }, [source])
  const current = 'chapter' in source ? source.chapter : null
  const open = (id: string): void => {
    const player = new Player(chapters.find((each) => each.id === id)!.tell())
    const next = { source: { chapter: id }, player }
    keepAddress(writeWatched(next))
    setWatched(next)
    // The space bar plays it.
    document.querySelector<HTMLElement>('.play')?.focus({ preventScroll: true })
  }
  const following =
    current === null ? undefined : chapters[chapters.findIndex(({ id }) => id === current) + 1]
  return (
    <>
      <details class="chapter-list" open={!isOpening && current !== null}>
        <summary>All {chapters.length} chapters</summary>
        <nav class="chapters" aria-label="Chapters">
          {chapters.map(({ id, title }, at) => (
            <button
              key={id}
              aria-current={id === current ? 'true' : undefined}
              title={title}
              onClick={() => open(id)}
            >
              <b>{at + 1}</b> <span>{title}</span>
            </button>
          ))}
        </nav>
      </details>
      {'file' in source && (
        <p class="opened-file">
          {watched.player.story.isReport === true ? (
            <a href={`opened/${encodeURIComponent(source.file)}`}>{source.file}: every value</a>
          ) : (
            <a
              href={
                scenarioSource(source.file) ??
                `${pageOf(source.file)}#file=${encodeURIComponent(source.file)}`
              }
            >
              {source.file}: every value, step by step
            </a>
          )}
        </p>
      )}
      <WatchPage
        key={JSON.stringify(source)}
        player={watched.player}
        isOpening={isOpening}
        following={
          following === undefined ? null : { title: following.title, open: () => open(following.id) }
        }
        restart={() => {
          const { story, intervention } = watched.player
          const player = new Player(story)
          player.seek(intervention?.from ?? 0)
          setWatched({ source, player })
        }}
        keep={() => history.replaceState(history.state, '', writeWatched(watched))}
      />
    </>
  )
}

/** The page that shows all values of a file. */
const pageOf = (file: string): string =>
  /\.(ndjson|jsonl|trace)$/.test(file) ? 'explorer.html?tab=play-trace' : 'explorer.html'

const box = document.querySelector<HTMLElement>('#watch')!
const first = await readWatched(location.hash).catch((error: Error) => {
  const remark = document.createElement('p')
  remark.className = 'remark'
  remark.textContent = `This can't be opened: ${error.message}`
  box.before(remark)
  return readWatched('')
})
box.replaceChildren()
render(<Watch first={first} />, box)
