/** The page that searches for a way to lose a write. `#variant=ID` switches on a bug. */
import { render } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { counterexampleStory } from '../../animation/opened/counterexample-story.js'
import type { Player } from '../../animation/player.js'
import type { CheckAnswer } from '../../explorer/check-setup.js'
import type { JudgedPath } from '../../explorer/judged-path.js'
import { variants } from '../../explorer/shipped-variants.js'
import { useCheck } from '../explorer/use-check.js'
import { playerAt } from '../../animation/player-address.js'
import { WatchPage } from '../watch/watch-page.js'
import { oldBugs, setupWith } from './old-bugs.js'
import { emptied } from '../dom.js'

/** Searches for a way to lose a write, with and without an old bug, and plays the shortest one. */
function LoseWritePage({ first }: { readonly first: string | null }) {
  const [variant, setVariant] = useState(first)
  const [player, setPlayer] = useState<Player | null>(null)
  const play = ({ counterexample: found }: JudgedPath): void => {
    const fields = new URLSearchParams(location.hash.slice(1))
    const shown = playerAt(counterexampleStory(found, variants.get(variant ?? ''))!, fields)
    // The animation begins where the client writes.
    if (found.opening !== undefined && !fields.has('at')) shown.toScene(1)
    setPlayer(shown)
  }
  const { answer, isRunning, start, stop } = useCheck(setupWith(variant), play)
  // The address of an animation has no steps, so the search must find them again.
  useLayoutEffect(() => void (location.hash.includes('&at=') && start()), [])
  const choose = (chosen: string | null): void => {
    setVariant(chosen)
    setPlayer(null)
    history.replaceState(history.state, '', chosen === null ? '#' : `#variant=${chosen}`)
  }
  return (
    <>
      <h1>Can you lose a write?</h1>
      <p>
        Three servers have one write. A client sends another, and a server can crash at any moment. The model
        checker tries everything that can happen then, in any order, here in your browser. Is there a way in
        which a write is committed, and most disks don’t have it? Then one more failure loses it.
      </p>
      <fieldset class="old-bugs">
        <legend>Switch on a bug of a real release</legend>
        {oldBugs.map((bug) => (
          <label key={bug.title}>
            <input
              type="radio"
              name="bug"
              checked={bug.variant === variant}
              onChange={() => choose(bug.variant)}
            />
            <b>{bug.title}</b> <span>{bug.about}</span>
          </label>
        ))}
      </fieldset>
      <p class="search-write" role="status">
        <button class="next" onClick={isRunning ? stop : start}>
          {isRunning ? 'Stop' : 'Search for a way'}
        </button>{' '}
        {answer !== null && <Answer answer={answer} />}
      </p>
      {player !== null && (
        <WatchPage key={variant} player={player} following={null} source={{ variant: variant! }} />
      )}
    </>
  )
}

function Answer({ answer: { verdict, distinct, words, found } }: { readonly answer: CheckAnswer }) {
  const count = distinct.toLocaleString('en')
  if (verdict === 'failed') return <span class="verdict failed">{words}</span>
  if (verdict === undefined) return <span>{count} situations so far</span>
  if (found)
    return (
      <span class="verdict violated">
        <b>Yes</b>, in {found.steps.length} steps. No way is shorter. Play it below.
      </span>
    )
  if (verdict === 'holds')
    return (
      <span class="verdict holds">
        <b>No.</b> These are all {count} situations, and none loses the write. Now switch on a bug.
      </span>
    )
  return <span class="verdict">Stopped after {count} situations, without a loss.</span>
}

const asked = new URLSearchParams(location.hash.slice(1)).get('variant')
const first = oldBugs.find(({ variant }) => variant === asked)?.variant ?? null
render(<LoseWritePage first={first} />, emptied())
