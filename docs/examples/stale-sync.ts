/** A guarantee that the spec doesn't give: a deposed leader answers `sync` without the writes of its successor. */
import { formatZxid, type Sid } from 'zoospec/spec/broadcast/zxid'
import { defineVariant } from 'zoospec/variant'

/** Of two servers, server 2 stands for the majority, so one lost link deposes server 1. */
const isEnough = (servers: readonly Sid[], voters: readonly Sid[]): boolean =>
  voters.length === 2 ? servers.includes(2) : servers.length > voters.length / 2

export const variant = defineVariant({
  id: 'stale-sync',
  title: 'a sync must show all committed writes, even under a deposed leader',
  forbidden: [],
  bounds: { model: 'answers', servers: 2, clients: 2, requests: 2, epochs: 1, crashes: 0, partitions: 1 },
  machines: {},
  quorums: { epoch: isEnough, write: isEnough },
  invariants: [
    {
      model: 'answers',
      rule: 'SYNC-1',
      name: 'no read after a sync is stale',
      broken({ world }) {
        const client = world.clients.find(({ missed }) => missed !== undefined)
        if (client?.missed === undefined) return null
        return `server ${client.server} answers a sync without ${formatZxid(client.missed)}, which was committed before the sync was sent`
      },
    },
  ],
})
