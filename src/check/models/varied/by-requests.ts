/** Plugs the request types that a user adds to the spec into the abstract ZooKeeper service, for `varied-service.ts`. */
import { named } from '../../../../spec/notation/named.js'
import { waitsToOwn } from '../../../../spec/service/local-sessions.js'
import { isWrite, next } from '../../../../spec/service/serve-requests.js'
import type { ServiceEvent } from '../../../../spec/service/service-events.js'
import type { ServiceMachine } from '../../../../spec/service/service-machine.js'
import type { Service } from '../../../../spec/service/service-state.js'
import type { Submodels } from '../../../../spec/service/submodels.js'
import { type NewRequests, withNewRequests } from '../../../../spec/variants/new-requests.js'
import type { Request } from '../../../../spec/vocabulary/index.js'

/**
 * Extends the functions to which the service delegates: `evaluate` runs a request on the tree, and `watch` registers its watch.
 * `requests` has the added types by their `op`. `W` is the type of the watch table.
 */
export function submodelsWithRequests<W>(
  submodels: Submodels<W>,
  requests: NewRequests | undefined,
): Submodels<W> {
  if (requests === undefined) return submodels
  // An added request with `watchesLike: 'getData'` sets the watch that getData would.
  const asWatching = (request: Request) =>
    ({ ...request, op: requests[request.op]?.watchesLike ?? request.op }) as Request
  return {
    ...submodels,
    evaluate: withNewRequests(submodels.evaluate, requests),
    watch: (watches, connection, request, ...rest) =>
      submodels.watch(watches, connection, asWatching(request), ...rest),
  }
}

/** Extends the guard `isWrite` to the new requests. The machine would otherwise treat them as reads. */
export function withNewWrites(machine: ServiceMachine, requests: NewRequests | undefined): ServiceMachine {
  if (requests === undefined) return machine
  const { when } = named<Service, ServiceEvent>()
  const isAnyWrite = when<'serve'>((service, event) => {
    // `next` is the connection's oldest waiting request, which the event `serve` handles.
    const added = requests[next(service, event.connection)?.request.op ?? '']
    // Other requests keep the spec's guard: a write isn't served while it waits for its local session to become global.
    return added ? added.kind === 'write' : isWrite(service, event) && !waitsToOwn(service, event.connection)
  })
  return machine.provide({ guards: { isWrite: isAnyWrite } })
}
