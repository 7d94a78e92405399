/** The machine of each server or client, with its current state marked. */
import { useLayoutEffect, useRef } from 'preact/hooks'
import { enlarge } from '../enlarge-drawing.js'
import type { RecipePicture } from '../../../check/model/recipe-picture.js'
import { isValue, type ShownState } from '../../../check/model/shown.js'

interface Running {
  readonly name: string
  readonly machine: string
  /** Its path, `synchronization.receiving`. */
  readonly state: string
}

/** The machines of a state's servers; empty for models without servers. */
export function runningIn(state: ShownState): readonly Running[] {
  return Object.entries(state).flatMap(([server, part]): Running[] => {
    if (isValue(part) || !/^(server|observer) \d/.test(server)) return []
    const { role, state: at, election } = part as Readonly<Record<string, string | undefined>>
    if (election !== undefined && (role === undefined || role === 'looking'))
      return [{ name: server, machine: 'election', state: election }]
    if (role === undefined) return []
    const [life = ''] = role.split(/[ ,]/)
    const machine = { leading: 'leader', following: 'follower', observing: 'follower' }[life]
    return [{ name: server, machine: machine ?? 'server', state: machine === undefined ? life : (at ?? '') }]
  })
}

/** The machines of a recipe's clients; empty if the machine has no drawing. */
export const clientsIn = ({ machine, clients }: RecipePicture): readonly Running[] =>
  clients
    .map(({ name, state }) => ({ name, machine, state }))
    .filter((running) => drawnAs(running) !== undefined)

export const MachineView = ({ running }: { running: readonly Running[] }) => (
  <div class="machines">
    {running.length === 0 && <p>There is no drawing of this machine.</p>}
    {running.map(({ name, machine, state: at }) => (
      <figure key={name}>
        <MachineDrawing name={`${name}: ${machine}, ${at}`} machine={machine} state={at} />
      </figure>
    ))}
  </div>
)

interface DrawingProps {
  readonly name: string
  readonly machine: string
  readonly state: string
}

/** A machine with its current state marked. */
export function MachineDrawing({ name, machine, state }: DrawingProps) {
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    let isOver = false
    void drawingOf(machine, state).then((drawing) => {
      if (!isOver && drawing !== null) box.current?.replaceChildren(drawing)
    })
    return () => {
      isOver = true
    }
  }, [machine, state])
  return (
    <>
      <figcaption>
        {name}{' '}
        <button
          aria-label={`${name}, larger`}
          onClick={() => {
            const drawing = box.current?.querySelector('svg')
            if (drawing) enlarge(drawing, name)
          }}
        >
          Larger
        </button>
      </figcaption>
      <div ref={box} />
    </>
  )
}

/** Large machines have a drawing for each part, which shows more detail. */
function drawnAs({ machine, state }: Pick<Running, 'machine' | 'state'>): string | undefined {
  const drawn = document.querySelector<HTMLElement>('[data-diagrams]')?.dataset['diagrams']?.split(' ') ?? []
  return [`${machine}.${state.split('.')[0]}`, machine].find((each) => drawn.includes(each))
}

async function drawingOf(machine: string, state: string): Promise<Element | null> {
  const [part = ''] = state.split('.')
  const name = drawnAs({ machine, state })
  if (name === undefined) return null
  const holder = document.createElement('div')
  holder.innerHTML = await (await fetch(`diagrams/${name}.svg`)).text()
  const leaf = state.split('.').at(-1)
  for (const title of holder.querySelectorAll('text.title'))
    if (title.textContent === leaf || title.textContent === part)
      title.previousElementSibling?.classList.add('is-current')
  return holder
}
