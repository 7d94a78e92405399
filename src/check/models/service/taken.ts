/** A step (before, event, after) of the checker's model `service`, with accessors for its request, reply and notifications. */
import { next } from '../../../../spec/service/serve-requests.js'
import type { Asked, ServiceEvent } from '../../../../spec/service/service-events.js'
import type { Service } from '../../../../spec/service/service-state.js'
import type { Requester } from '../../../../spec/tree/tree-types.js'
import type { Reply } from '../../../../spec/vocabulary/index.js'
import { tableIn, tableNames, type Watches } from '../../../../spec/watcher/watch-tables.js'
import type { Fired } from '../../../../spec/watcher/watcher-model.js'

export interface ServiceTransition {
  readonly before: Service
  readonly event: ServiceEvent
  readonly after: Service
}

/** The service after an event; null if no rule allows it. */
export type ServiceStep = (before: Service, event: ServiceEvent) => Service | null

export interface ServedRequest {
  readonly request: Asked
  readonly by: Requester
}

/** The request that a step serves, if it serves one. */
export function servedIn({
  before,
  event,
}: Pick<ServiceTransition, 'before' | 'event'>): ServedRequest | undefined {
  if (event.type !== 'serve') return undefined
  const waiting = next(before, event.connection)
  if (waiting === undefined) return undefined
  const { session: sessionId, identities } = before.connections.get(event.connection)!
  return { request: waiting.request, by: { sessionId, identities } }
}

export const replyIn = ({ outputs }: Service): Reply | undefined =>
  outputs.find((output) => output.type === 'reply')?.reply

export const notificationsIn = ({ outputs }: Service): readonly Fired[] =>
  outputs
    .filter((output) => output.type === 'notification')
    .map(({ connection, notification }) => ({ connection, event: notification.event }))

/** Every entry of the watch tables. */
export const listWatches = (watches: unknown) =>
  tableNames.flatMap((table) =>
    [...tableIn(watches as Watches, table)].flatMap(([path, watchers]) =>
      [...watchers].map(([connection, mode]) => ({ table, path, connection, mode })),
    ),
  )
