/** A change of the machine `service`: a connection may watch only a few paths. */
import { named } from 'zoospec/spec/notation/named'
import { failing, serveRead, serveWatchRequest } from 'zoospec/spec/service/serve-requests'
import type { ServiceEvent } from 'zoospec/spec/service/service-events'
import type { Service } from 'zoospec/spec/service/service-state'
import { standardSubmodels } from 'zoospec/spec/service/standard-service'
import type { Submodels } from 'zoospec/spec/service/submodels'
import { ErrorCode } from 'zoospec/spec/vocabulary/index'
import { tableIn, tableNames, type Watches } from 'zoospec/spec/watcher/watch-tables'
import { defineVariant, provide } from 'zoospec/variant'

const maxPaths = 2

function countPaths({ watches }: Service, connection: number): number {
  const entries = tableNames.flatMap((name) => [...tableIn(watches as Watches, name)])
  return new Set(entries.flatMap(([path, watchers]) => (watchers.has(connection) ? path : []))).size
}

// The machine's context is the whole service. An action returns the next one, with the reply among its outputs.
const limited = (serve: typeof serveRead) =>
  named<Service, ServiceEvent>().does<'serve'>((service, event) => {
    const served = serve(service, event, standardSubmodels as Submodels<unknown>)
    if (countPaths(served, event.connection) <= maxPaths) return served
    return failing(ErrorCode.QuotaExceeded, 'LIMIT-1')(service, event)
  })

export const variant = defineVariant({
  id: 'watch-limit',
  title: 'a connection watches a limited number of paths',
  forbidden: [],
  bounds: { model: 'service', requests: 1 },
  replaces: ['LIMIT-1'],
  machines: {
    service: provide({
      actions: { serveRead: limited(serveRead), serveWatchRequest: limited(serveWatchRequest) },
    }),
  },
  invariants: [
    {
      model: 'service',
      rule: 'LIMIT-2',
      name: 'no connection exceeds the limit',
      broken(service) {
        const over = [...service.connections.keys()].find((each) => countPaths(service, each) > maxPaths)
        return over === undefined ? null : `connection ${over} watches more than ${maxPaths} paths`
      },
    },
  ],
})
