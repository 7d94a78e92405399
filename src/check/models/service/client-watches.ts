/** A monitor in the checker's model `service`: tracks watches from the client's side, and reports spurious or late notifications. */
import type { ServiceEvent, ServiceOutput } from '../../../../spec/service/service-events.js'
import type { Service } from '../../../../spec/service/service-state.js'
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { type StepViolation, statement } from '../statements.js'
import type { ServiceTransition } from './taken.js'

/** A watch that a client has set and that, as far as it knows, has not fired. */
export interface ClientWatch {
  readonly path: string
  /** `data` if the znode existed when the watch was set, and `exist` if not. */
  readonly kind: 'data' | 'exist'
  /** The node has changed since, and the client was not notified. */
  readonly missed: boolean
}

const onlyWatched = statement('SERVICE-47', 'a client is told only of what it watches')
const missedIsTold = statement('SERVICE-43', 'what was missed is told before the reply to setWatches')
const toldFirst = statement('SERVICE-40', 'a change is told before it is shown')
/** What {@link followWatches} checks. */
export const notificationStatements = [toldFirst, missedIsTold, onlyWatched]

/** The watches of a client after a step, and its wrong notifications. @param isOwn whether a connection is the client's */
export function followWatches(
  watches: readonly ClientWatch[],
  { before, event, after }: ServiceTransition,
  isOwn: (connection: number) => boolean,
): { readonly watches: readonly ClientWatch[]; readonly complaints: readonly StepViolation[] } {
  if (watches.length === 0 && !after.outputs.some(({ connection }) => isOwn(connection)))
    return { watches, complaints: [] }
  const complaints: StepViolation[] = []
  let now: readonly ClientWatch[] = watches.map((watch) =>
    watch.missed || before.tree.get(watch.path)?.mzxid === after.tree.get(watch.path)?.mzxid
      ? watch
      : { ...watch, missed: true },
  )
  for (const output of after.outputs) {
    if (!isOwn(output.connection)) continue
    if (output.type === 'notification') {
      const { path } = output.notification.event
      if (!now.some((watch) => watch.path === path))
        complaints.push({
          ...onlyWatched,
          found: `connection ${output.connection} was told of ${path}, which it does not watch`,
        })
      now = now.filter((watch) => watch.path !== path)
    } else if (output.type === 'reply') {
      const heard = hearReply(now, before, event, after, output)
      complaints.push(...heard.complaints)
      now = heard.watches
    }
  }
  return { watches: now, complaints }
}

function hearReply(
  watches: readonly ClientWatch[],
  before: Service,
  event: ServiceEvent,
  after: Service,
  { connection, reply }: Extract<ServiceOutput, { type: 'reply' }>,
): { watches: readonly ClientWatch[]; complaints: readonly StepViolation[] } {
  const request = event.type === 'serve' ? before.connections.get(connection)?.waiting[0]?.request : undefined
  if (request?.op === 'setWatches') {
    // An exist watch fires on reconnect only if the znode exists now. A creation and deletion in between go unnoticed.
    const untold = watches.filter(({ kind, missed, path }) =>
      kind === 'data' ? missed : after.tree.has(path),
    )
    const complaints = untold.map(({ path }) => ({
      ...missedIsTold,
      found: `connection ${connection} was not told that ${path} has changed`,
    }))
    return { watches: watches.map((watch) => ({ ...watch, missed: false })), complaints }
  }
  if (request?.op !== 'getData' && request?.op !== 'exists') return { watches, complaints: [] }
  const { path } = request
  const complaints = watches
    .filter((watch) => watch.path === path && watch.missed)
    .map(() => ({
      ...toldFirst,
      found: `connection ${connection} was shown ${path} as changed before it was told`,
    }))
  const others = watches.filter((watch) => watch.path !== path)
  const isMissing = request.op === 'exists' && reply.err === ErrorCode.NoNode
  if (reply.err !== ErrorCode.Ok && !isMissing) return { watches, complaints }
  const watch: ClientWatch = { path, kind: isMissing ? 'exist' : 'data', missed: false }
  return { watches: [...others, watch].sort((a, b) => (a.path < b.path ? -1 : 1)), complaints }
}
