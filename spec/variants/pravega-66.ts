/**
 * Two bugs lead to this. Apache ZooKeeper deletes `.next` when it starts, so that the second start doesn't find it. And
 * if `zoo.cfg` can't be written (pravega/zookeeper-operator 66), new members are acknowledged and never stored.
 */
import { named } from '../notation/named.js'
import { noEffects } from '../broadcast/effects.js'
import type { ServerContext, ServerEvent } from '../ensemble/server-machine.js'
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

const { does } = named<ServerContext, ServerEvent>()

const loseMemory = (server: ServerContext): ServerContext => ({
  ...server,
  ...noEffects,
  ensemble: { ...server.ensemble, pending: null },
  toLog: [],
  startsOver: false,
  database: { txns: [], lastProcessed: 0, committedLog: [] },
})

export const variant = defineVariant({
  id: 'pravega-66',
  title: 'a restart forgets new members that the server has acknowledged',
  forbidden: ['RECONFIGURATION-22'],
  bounds: { model: 'reconfiguration', servers: 2, joining: 1, leaving: 1, crashes: 2 },
  machines: { server: provide({ actions: { loseMemory: does(loseMemory) } }) },
})
