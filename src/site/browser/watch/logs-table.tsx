/** All servers' logs side by side: their epochs, and where each write is. */
import { lostWrites } from '../../animation/lost-writes.js'
import type { LogEntry, Picture, ServerPicture } from '../../animation/picture.js'

/** The writes that fit. The newest are shown. */
const maxWrites = 6

export function LogsTable({ picture: { servers, committed } }: { readonly picture: Picture }) {
  const lost = lostWrites({ servers, committed })
  const writes: readonly Pick<LogEntry, 'write' | 'epoch'>[] = [
    ...columnsOf(servers),
    ...lost.map((write) => ({ write })),
  ]
  const hasMembers = servers.some(({ members }) => members !== undefined)
  if (servers.every(({ promised = 0 }) => promised === 0)) return null
  return (
    <table class="logs" aria-label="Epochs and logs of all servers">
      <thead>
        <tr>
          <th scope="col">server</th>
          <th scope="col" title="The last epoch whose data it has, and a later one that it has promised">
            epoch
          </th>
          {hasMembers && (
            <th scope="col" title="The servers whose votes it counts">
              voters
            </th>
          )}
          {writes.map(({ write, epoch }) => (
            <th scope="col" key={write} class={committed.includes(write) ? 'is-committed' : undefined}>
              {write}
              {epoch !== undefined && <small>e{epoch}</small>}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {servers.map(({ name, role, epoch, promised = epoch, log, members }) => (
          <tr key={name} class={role}>
            <th scope="row">{name}</th>
            <td>{promised > epoch ? `${epoch}, promised ${promised}` : epoch}</td>
            {hasMembers && <td>{members}</td>}
            {writes.map(({ write }) => (
              <td key={write}>
                <Mark entry={log.find((entry) => entry.write === write)} />
              </td>
            ))}
          </tr>
        ))}
        <tr>
          <th scope="row" colSpan={hasMembers ? 3 : 2}>
            committed
          </th>
          {writes.map(({ write }) => (
            <td key={write}>{lost.includes(write) ? '✓ but lost' : committed.includes(write) ? '✓' : ''}</td>
          ))}
        </tr>
      </tbody>
    </table>
  )
}

/** Every write that some server has, oldest first. */
function columnsOf(servers: readonly ServerPicture[]): readonly LogEntry[] {
  const all = new Map(servers.flatMap(({ log }) => log.map((entry) => [entry.write, entry] as const)))
  return [...all.values()]
    .sort((a, b) => (a.epoch ?? 0) - (b.epoch ?? 0) || Number(a.write) - Number(b.write))
    .slice(-maxWrites)
}

function Mark({ entry }: { readonly entry: LogEntry | undefined }) {
  if (entry === undefined) return null
  const { write, isOnDisk, isApplied } = entry
  const where = [isOnDisk ? 'on disk' : 'in memory', isApplied ? 'applied' : ''].filter(Boolean).join(', ')
  const classes = [isOnDisk ? 'on-disk' : 'in-memory', isApplied ? 'is-applied' : ''].join(' ')
  return (
    <span class={classes} title={where}>
      {write}
      <span class="unseen"> {where}</span>
    </span>
  )
}
