/** The player page for the animations of ZooKeeper, in which users can intervene, for example by crashing a server. */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { layoutOf } from '../../animation/layout.js'
import type { Place, Frame } from '../../animation/picture.js'
import { writeAddress } from '../../animation/player-address.js'
import type { Player } from '../../animation/player.js'
import { RecipeView } from '../recipe/recipe-view.js'
import type { AvailableCommand } from '../../animation/animator.js'
import { AllowedList } from '../explorer/allowed-list.js'
import { RuleLinks } from '../explorer/rule-links.js'
import { useArrowKeys } from '../explorer/arrow-keys.js'
import { Details } from './details.js'
import { moveHeartbeats } from './heartbeats.js'
import { LogsTable } from './logs-table.js'
import { MessageMeanings, MessageDetails } from './message-details.js'
import { moveMessages } from './moving-messages.js'
import { type StageSelection, AnimationStage } from './stage.js'
import { TimeLine } from './time-line.js'
import { fading, usePlayer } from './use-player.js'

interface WatchProps {
  readonly player: Player
  /** The opening animation shows its steps, logs and legend only once the visitor uses it. */
  readonly isOpening?: boolean
  /** The fields by which the address names the animation. The page adds the moment that is shown. */
  readonly source: Readonly<Record<string, string>>
  /** The chapter after this one. */
  readonly following: NextChapter | null
}

interface NextChapter {
  readonly title: string
  open(): void
}

/** Whether the page was opened by a deep link. It is read at load, before the player writes its time into the URL. */
const isShared = location.hash !== ''

export function WatchPage({ player, isOpening = false, source, following }: WatchProps) {
  const keep = (): void => history.replaceState(history.state, '', writeAddress(source, player))
  const box = useRef<HTMLDivElement>(null)
  const slider = useRef<HTMLInputElement>(null)
  const [selected, select] = useState<StageSelection | null>(null)
  const [isUsed, setUsed] = useState(false)
  const hasDetails = !isOpening || isUsed
  const { frame } = player
  const clients = Math.max(...player.frames.map(({ picture }) => picture.clients.length))
  const servers = frame.picture.servers.length
  // The page scrolls to a new animation before it is measured, so the estimate must have the right height.
  const [size, setSize] = useState(stageSize(Math.min(760, innerWidth - 32), servers))
  const hasTree = frame.picture.tree !== undefined
  const layout = useMemo(
    () => layoutOf({ servers, clients, hasTree }, size.width, size.height),
    [servers, clients, hasTree, size],
  )
  const flights = player.flights(fading)
  const place = (): void => {
    moveMessages(box.current, player.flights(fading), player.frame.picture, layout, player.time)
    moveHeartbeats(box.current, player.frame.picture, layout, player.time, player.pulse)
    if (slider.current) slider.current.valueAsNumber = player.time
  }
  const redraw = usePlayer(player, place)
  useLayoutEffect(place)
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => setSize(stageSize(box.current!.clientWidth, servers)))
    observer.observe(box.current!)
    return () => observer.disconnect()
  }, [])
  const changed = (): void => {
    setUsed(true)
    redraw()
    keep()
    // On a phone, the whole animation is on the screen while it is used.
    if (layout.isNarrow) revealAnimation(box.current!)
  }
  // A shared address opens at its moment, with the animation on the screen.
  useLayoutEffect(() => {
    if (layout.isNarrow && isShared && player.time > 0) revealAnimation(box.current!)
  }, [player, layout.isNarrow])
  // A step can make the animation taller. If its caption was on the screen before, it stays there.
  const wasRevealed = layout.isNarrow && box.current !== null && !isCut(box.current)
  useLayoutEffect(() => {
    if (wasRevealed && hasDetails) revealAnimation(box.current!)
  }, [player.at, player.isAtEnd, player.isPlaying])
  // An address that is copied while the animation plays links to the current caption.
  useLayoutEffect(keep, [player, player.isPlaying, player.caption])
  // On a phone, the buttons of the server are on the screen, and the server too.
  useLayoutEffect(() => {
    if (layout.isNarrow && selected !== null) revealAnimation(box.current!)
  }, [selected])
  usePlayKeys(player, changed)
  const act = (command: string): void => {
    player.do(command)
    changed()
  }
  const undo = (): void => {
    player.undo()
    changed()
  }
  const commands = useMemo(() => player.doable(), [player.frames, player.at])
  const choose = (chosen: StageSelection | null): void => {
    select(chosen)
    // Selecting a message pauses the animation, or the message would vanish before the user has read it.
    if (chosen?.startsWith('message') !== true) return
    player.pause()
    changed()
  }
  const scene = player.scenes[player.scene]!
  const next = player.isOwn ? undefined : player.scenes[player.scene + 1]
  // A counterexample's last scene has no steps, and may tell the reader what to try.
  const ending = player.story.scenes.at(-1)!
  const isAfterEnding =
    ending.from >= player.story.maker.end && (player.interventions[0]?.at ?? -1) >= ending.from
  const { recipe } = frame.picture
  const hasWrites = frame.picture.servers.some(({ log }) => log.length > 0)
  const isOver = !player.isPlaying && player.isAtEnd
  const goOn = (): void => {
    if (next === undefined) return following?.open()
    player.toScene(player.scene + 1)
    changed()
  }
  const message =
    selected?.startsWith('message') === true ? player.message(Number(selected.slice(8))) : undefined
  const isInTransit = message !== undefined && player.flights().some(({ id }) => id === message.id)
  const details =
    message === undefined ? (
      <Details picture={frame.picture} selected={selected as Place | null} doable={commands} act={act} />
    ) : (
      <MessageDetails
        message={message}
        picture={frame.picture}
        hold={
          player.canHold && isInTransit
            ? () => act(`${message.isHeld === true ? 'release' : 'hold'} ${message.id}`)
            : undefined
        }
      />
    )

  return (
    <div class="watched" onClick={focusPlay}>
      <div class="told">
        <h2>{player.isOwn ? 'Your own animation' : scene.title}</h2>
        {isAfterEnding && <p>{ending.text}</p>}
        <p>
          {player.isOwn
            ? recipe === undefined
              ? 'You have intervened. From here on, the servers continue by themselves, and follow the rules.'
              : 'From here on, you choose each step. The rules decide which are possible.'
            : scene.text}
        </p>
        {!player.isOwn && player.isAtEnd && scene.outcome !== undefined && (
          <p class="outcome">{scene.outcome}</p>
        )}
        {player.isOwn && <button onClick={undo}>Back to the chapter</button>}
        {isOver && (next !== undefined || following !== null) && (
          <button class="next" onClick={goOn}>
            {next === undefined ? `Next chapter: ${following!.title}` : `Next: ${next.title}`}
          </button>
        )}
      </div>
      <div class="film">
        <div ref={box} class="stage-box">
          {recipe === undefined ? (
            <AnimationStage
              frame={frame}
              flights={flights}
              layout={layout}
              selected={selected}
              links={commands.filter(({ to }) => to.length === 2)}
              select={choose}
              act={act}
            />
          ) : (
            <RecipeView
              picture={recipe}
              before={player.frames[player.at - 1]?.picture.recipe}
              actor={frame.actor === null ? null : Number(frame.actor.split(' ')[1])}
              step={player.at}
            />
          )}
        </div>
        <p class={frame.isFault === true ? 'step is-fault' : 'step'} aria-live="polite">
          {player.caption.text}
        </p>
        {layout.isNarrow && selected !== null && recipe === undefined && details}
        <TimeLine player={player} slider={slider} changed={changed} />
      </div>
      <div class="beside-film">
        {recipe === undefined ? (
          (!layout.isNarrow || selected === null) && details
        ) : (
          <NextSteps doable={commands} act={act} />
        )}
        <MessageMeanings messages={player.messages} />
        {hasDetails && <SingleSteps steps={player.steps} />}
        {hasDetails && <LogsTable picture={frame.picture} />}
        {hasWrites && (
          <details class="symbols" open={hasDetails}>
            <summary>What the symbols mean</summary>
            <WritesLegend />
            <EpochsLegend />
          </details>
        )}
      </div>
    </div>
  )
}

/** After a click on a button, the space bar should pause, and not press that button again. A key's click has no `detail`. */
function focusPlay({ detail, target }: MouseEvent): void {
  if (detail > 0 && (target as Element).closest('button, [role=button]'))
    document.querySelector<HTMLElement>('.play')!.focus({ preventScroll: true })
}

const stageSize = (width: number, servers: number) => ({
  width,
  height: width < 560 ? (servers > 3 ? 440 : 370) : Math.min(620, Math.max(400, innerHeight - 400)),
})

const isCut = (stage: Element): boolean =>
  stage.closest('.film')!.getBoundingClientRect().bottom > innerHeight + 1

/** Scrolls down to the scene's text, and further if the caption and the buttons are still below the screen. */
function revealAnimation(stage: Element): void {
  if (isCut(stage)) stage.closest('.watched')!.scrollIntoView()
  if (isCut(stage)) stage.closest('.film')!.scrollIntoView({ block: 'end' })
}

/** Explains the boxes below a server. */
const WritesLegend = () => (
  <p class="legend">
    A server’s write is <span class="in-memory">1</span> in memory, <span class="on-disk">1</span> on disk, or{' '}
    <span class="on-disk is-applied">1</span> readable: it is committed, and this server serves clients.
  </p>
)

const EpochsLegend = () => (
  <p class="legend">
    An epoch is the time of one leader. <b>e2</b>: the server has the data of epoch 2’s leader. <b>e2→3</b>:
    it has also promised to follow no leader before epoch 3. Green dots are heartbeats. A yellow ring marks
    the server that took the last step.
  </p>
)

interface NextStepsProps {
  readonly doable: readonly AvailableCommand[]
  act(command: string): void
}

/** The possible next steps of a recipe's clients. A click takes one, and ends the animation's script. */
const NextSteps = ({ doable, act }: NextStepsProps) => (
  <section aria-label="Possible steps">
    <h2>Possible next steps</h2>
    <AllowedList
      allowed={doable.map(({ label: text, rules = [], by }, number) => ({
        number,
        text,
        rules,
        by,
        process: undefined,
      }))}
      take={(number) => act(doable[number]!.command)}
    />
  </section>
)

/** The single steps that a caption tells, each with its rules. */
function SingleSteps({ steps }: { readonly steps: readonly Frame[] }) {
  // The caption itself is the only step, and recordings have no rules.
  if (steps.length < 2 && steps.every(({ rules }) => rules.length === 0)) return null
  return (
    <details class="single-steps">
      <summary>
        {steps.length === 1 ? 'The rule of this step' : `Its ${steps.length} steps, and their rules`}
      </summary>
      <ol>
        {steps.map(({ at, text, rules }) => (
          <li key={at}>
            {text} <RuleLinks rules={rules} isExplained />
          </li>
        ))}
      </ol>
    </details>
  )
}

/** Space plays and pauses, and the arrow keys step, except in fields and on buttons. */
function usePlayKeys(player: Player, changed: () => void): void {
  useArrowKeys((by) => {
    player.step(by)
    changed()
  })
  useLayoutEffect(() => {
    const press = (event: KeyboardEvent): void => {
      if (event.key !== ' ' || (event.target as Element).closest('button, a, input, select, [role=button]'))
        return
      event.preventDefault()
      if (player.isPlaying) player.pause()
      else player.play()
      changed()
    }
    addEventListener('keydown', press)
    return () => removeEventListener('keydown', press)
  }, [player])
}
