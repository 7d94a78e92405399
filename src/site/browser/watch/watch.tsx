/** The entry script of the page that plays the animations, with the list of chapters. */
import { render } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { chapters } from '../../animation/chapters/index.js'
import { writeAddress } from '../../animation/player-address.js'
import { Player } from '../../animation/player.js'
import { keepAddress, onOtherAddress, onWayBack } from '../kept-addresses.js'
import { readWatched, type CurrentAnimation } from './watch-address.js'
import { WatchPage } from './watch-page.js'
import { emptied } from '../dom.js'

/** A visitor whose address can't be played learns why, above the opening animation. */
const readAddress = (): Promise<CurrentAnimation> =>
  readWatched(location.hash).catch(async ({ message }: Error) => ({
    ...(await readWatched('')),
    remark: `This can't be opened: ${message}`,
  }))

function Watch({ first }: { readonly first: CurrentAnimation }) {
  const [watched, setWatched] = useState(first)
  useLayoutEffect(() => {
    const show = (): void => void readAddress().then(setWatched)
    onOtherAddress(show)
    return onWayBack(show)
  }, [])
  const { source, player, details, remark, isOpening = false } = watched
  // A wide screen shows the list of chapters and the chosen animation. If only one fits, it is the animation.
  useLayoutEffect(() => {
    if (isOpening || innerWidth <= 900) return
    for (const part of document.querySelectorAll('.chapter-list, .film'))
      part.scrollIntoView({ block: 'nearest' })
  }, [source])
  const current = 'chapter' in source ? source.chapter : null
  const open = (id: string): void => {
    const next = {
      source: { chapter: id },
      player: new Player(chapters.find((each) => each.id === id)!.tell()),
    }
    keepAddress(writeAddress(next.source, next.player))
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
      {remark !== undefined && (
        <p class="remark" role="alert">
          {remark}
        </p>
      )}
      {'file' in source && details !== undefined && (
        <p class="opened-file">
          <a href={details}>
            {source.file}: every value{details.startsWith('opened/') || ', step by step'}
          </a>
        </p>
      )}
      <WatchPage
        key={JSON.stringify(source)}
        player={player}
        isOpening={isOpening}
        following={
          following === undefined ? null : { title: following.title, open: () => open(following.id) }
        }
        source={source}
      />
    </>
  )
}

render(<Watch first={await readAddress()} />, emptied('#watch'))
