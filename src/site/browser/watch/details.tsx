/** The animation's panel for the selected server or client: its commands, and its state machine. */
import type { AvailableCommand } from '../../animation/animator.js'
import type { Picture, Place } from '../../animation/picture.js'
import { hasFullDiagram, MachineDiagram } from '../explorer/machine-view.js'
import { roleText } from '../../animation/role-text.js'

interface DetailsProps {
  readonly picture: Picture
  readonly selected: Place | null
  /** The user's possible commands. Each affects the places in its `to`, such as `server 0` (from 0). Two places mean a link. */
  readonly doable: readonly AvailableCommand[]
  act(command: string): void
}

export function Details({ picture, selected, doable, act }: DetailsProps) {
  if (selected === null && doable.length === 0) return null
  const kinds = new Set(doable.flatMap(({ to }) => to.map((place) => `a ${place.split(' ')[0]}`)))
  if (selected === null)
    return (
      <p class="about">
        Click {[...kinds].join(' or ')} at any time to choose what happens to it.{' '}
        {doable.some(({ to }) => to.length === 2) && 'Click a link to cut it. '}Click a message to see its
        contents.
      </p>
    )
  const [kind, at] = selected.split(' ')
  const server = kind === 'server' ? picture.servers[Number(at)] : undefined
  const client = kind === 'client' ? picture.clients[Number(at)] : undefined
  if (server === undefined && client === undefined) return null
  const own = doable.filter(({ to }) => to.includes(selected))
  return (
    <section class="details" aria-label="Selected">
      <h3>
        {server === undefined
          ? `Client ${client!.name}: ${client!.says || 'not connected'}`
          : `Server ${server.name}: ${roleText(server)}`}
      </h3>
      <div class="actions">
        {own.map(({ command, label, to }) => (
          <button key={command} onClick={() => act(command)}>
            {label}
            {to.length === 2 && ` to ${Number(to.find((each) => each !== selected)!.split(' ')[1]) + 1}`}
          </button>
        ))}
      </div>
      {server !== undefined && hasFullDiagram(server.machine) && (
        <details>
          <summary>{`Its state machine: ${server.machine}, ${server.state}`}</summary>
          <MachineDiagram
            name={`${server.machine}, ${server.state}`}
            machine={server.machine}
            states={[server.state]}
          />
        </details>
      )}
    </section>
  )
}
