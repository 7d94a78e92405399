/** The state explorer's diagram of a server, client or session, with the active state and the last transition highlighted. */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { stateId } from '../../../diagram/full/diagram-marks.js'
import { clientsIn, findTaken, type RunningMachine, runningIn } from '../../run/model-diagrams.js'
import { reveal } from '../dom.js'
import { enlarge } from '../enlarge-drawing.js'
import { lightUp, useFullDiagram } from '../lit-diagram.js'
import { pictureAt, type WalkedPath } from '../../explorer/walked-path.js'

const fullDiagramOf = (machine: string): string =>
  machine === 'leader' || machine === 'follower' ? 'leader-and-follower' : machine

export function hasFullDiagram(machine: string): boolean {
  const fullDiagrams =
    document.querySelector<HTMLElement>('[data-diagrams]')?.dataset['diagrams']?.split(' ') ?? []
  return fullDiagrams.includes(fullDiagramOf(machine))
}

/** Shows the machine that took step `at` of the path `walked`, unless the reader has chosen another. */
export function MachineView({ walked, at }: { walked: WalkedPath; at: number }) {
  const [chosen, setChosen] = useState('')
  const { running, taken, actor } = useMemo(() => machinesAt(walked, at), [walked, at])
  const kept = running.find(({ name }) => name === chosen)
  const shown = kept ?? actor ?? running[0]
  if (shown === undefined) return null
  return (
    <section class="machines" aria-label="State diagram">
      {running.length > 1 && (
        <label>
          Diagram of{' '}
          <select value={kept?.name ?? ''} onChange={({ currentTarget }) => setChosen(currentTarget.value)}>
            <option value="">the last step</option>
            {running.map(({ name }) => (
              <option value={name}>{name}</option>
            ))}
          </select>
        </label>
      )}
      <MachineDiagram {...shown} taken={shown === actor ? taken : []} />
    </section>
  )
}

/** The machines that run after step `at`, the one that took the step (`actor`), and the ids of its transitions. */
function machinesAt(path: WalkedPath, at: number) {
  const { model, states, steps } = path
  const step = steps[at - 1]
  const taken = step === undefined ? [] : findTaken(model, states[at - 1], step.action)
  const runningAt = (index: number) => {
    const picture = pictureAt(path, index)
    const all = picture === null ? runningIn(model, states[index], taken) : clientsIn(picture)
    return all.filter(({ machine }) => hasFullDiagram(machine))
  }
  const [before, running] = [runningAt(Math.max(0, at - 1)), runningAt(at)]
  const moved = running.filter((each, index) => each.states.join() !== before[index]?.states.join())
  const index = step?.process ?? (step?.action as { session?: number } | undefined)?.session
  const actor = running.length === 1 ? running[0] : index === undefined ? moved[0] : running[index]
  // If several machines have moved, it isn't known which took which transition.
  return { running, actor, taken: moved.length > 1 ? [] : taken.flatMap(({ id }) => id ?? []) }
}

export function MachineDiagram({
  name,
  machine,
  states,
  taken = [],
}: RunningMachine & { readonly taken?: readonly string[] }) {
  const holder = useRef<HTMLDivElement>(null)
  const fullDiagram = useFullDiagram(holder, `poster-${fullDiagramOf(machine)}.svg`)
  useLayoutEffect(() => {
    if (fullDiagram === null) return
    lightUp(
      fullDiagram,
      states.map((path) => stateId(machine, path)),
      taken,
    )
    reveal(holder.current, fullDiagram.querySelector('.is-current'))
  }, [fullDiagram, machine, states.join(), taken.join()])
  return (
    <figure class="lit">
      <figcaption>
        {name}{' '}
        <button
          aria-label={`${name}, larger`}
          disabled={fullDiagram === null}
          onClick={() => enlarge(fullDiagram!, name)}
        >
          Larger
        </button>
      </figcaption>
      <div ref={holder} tabIndex={0} role="group" aria-label={`Diagram of ${name}`} />
    </figure>
  )
}
