/** What users can do to clients and their servers: `A connect 2`, `crash 1`. */
import type { Tree } from '../../../../spec/tree/tree-types.js'
import type { Doable } from '../film-maker.js'
import type { Client } from './client.js'
import type { ServingServers } from './serving-servers.js'

/** Requests that make sense with a tree, with their labels. */
function requestsFor(tree: Tree): readonly (readonly [string, string])[] {
  const path = [...tree.keys()].find((each) => each !== '/' && !each.startsWith('/zookeeper'))
  if (path === undefined)
    return [
      ['create /config data=1', 'Create /config'],
      ['create /lock mode=ephemeral', 'Create /lock, ephemeral'],
    ]
  const { version } = tree.get(path)!
  return [
    [`getData ${path} watch`, `Read ${path} and watch it`],
    [`setData ${path} data=${version + 2}`, `Change ${path}`],
    [`delete ${path}`, `Delete ${path}`],
  ]
}

export function doableNow(
  clients: readonly Client[],
  { isUp, leader }: ServingServers,
  tree: Tree,
): readonly Doable[] {
  const ofServers = isUp.map((isRunning, at): Doable => ({
    command: `${isRunning ? 'crash' : 'start'} ${at + 1}`,
    label: isRunning ? 'Crash' : 'Start',
    to: [`server ${at}`],
  }))
  const ofClients = clients.flatMap((client, place) => {
    const { name, connection } = client
    const ways =
      connection === null
        ? isUp.flatMap((isRunning, at) =>
            isRunning && leader !== null ? [[`connect ${at + 1}`, `Connect to server ${at + 1}`]] : [],
          )
        : [['disconnect', 'Break the connection'], ...requestsFor(tree)]
    return ways.map(([command, label]) => ({
      command: `${name} ${command}`,
      label: label!,
      to: [`client ${place}` as const],
    }))
  })
  return [...ofServers, ...ofClients]
}
