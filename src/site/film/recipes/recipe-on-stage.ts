/** Draws clients of a lock on the stage of the other chapters: servers, a tree and clients, without a machine's variables. */
import type { PicturedClient, RecipePicture } from '../../../check/model/recipe-picture.js'
import { drawServer } from '../clients/clients-picture.js'
import { ServingServers } from '../clients/serving-servers.js'
import type { ClientMood, ClientPicture, Flight, Picture } from '../picture.js'

const servers = new ServingServers(3)
/** Seconds that a message travels. */
const travel = 0.8

export const onStage = ({ clients, znodes }: RecipePicture): Picture => ({
  servers: servers.isUp.map((_, at) => drawServer(at, servers)),
  clients: clients.map((client, at) => ({
    ...{ name: shortName(client.name), server: at, watches: [] },
    ...drawMood(client),
    sessionLeft: client.isOver ? null : 1,
  })),
  cut: [],
  committed: [],
  tree: znodes
    .filter(({ isGone }) => !isGone)
    .map(({ path, data, owner }) => ({ path, data, owner: owner === null ? null : shortName(owner) })),
})

const shortName = (name: string): string => name.replace(/^client /, '')

/** What a client believes: it may hold the lock of a session that has ended. */
function drawMood({ state, asks }: PicturedClient): Pick<ClientPicture, 'says' | 'mood'> {
  const say = (says: string, mood: ClientMood) => ({ says, mood })
  if (state === 'holding') return say('I hold the lock', 'done')
  if (state === 'idle') return say('', 'idle')
  return say(asks ?? 'waits for the lock', 'waiting')
}

/** The request and the answer of a step. */
export function exchanged({ exchange }: RecipePicture, at: number, id: number): readonly Flight[] {
  if (exchange === null) return []
  const [client, server] = [`client ${exchange.client}`, `server ${exchange.client}`] as const
  const flights: Flight[] = []
  const fly = (from: typeof client | typeof server, text: string, isLost: boolean): void => {
    const sentAt = at + flights.length * travel
    const to = from === client ? server : client
    const kind = from === client ? 'client' : 'notice'
    flights.push({
      id: id + flights.length,
      from,
      to,
      label: text,
      kind,
      sentAt,
      endsAt: sentAt + travel,
      isLost,
    })
  }
  if (exchange.request !== null) fly(client, exchange.request.text, exchange.request.isLost)
  if (exchange.answer !== null) fly(server, exchange.answer.text, exchange.answer.isLost)
  return flights
}

/** What a step leads to, for readers who don't see the machine. */
export function outcomeOf(before: RecipePicture, after: RecipePicture): string {
  const changed = after.clients.findIndex(
    ({ state, isOver }, at) => state !== before.clients[at]!.state || isOver !== before.clients[at]!.isOver,
  )
  const client = after.clients[changed]
  if (client?.isOver === true) return ' The service deletes its znode.'
  if (before.clients[changed]?.isOver === true) return ' It opens a new one.'
  if (client?.state === 'holding') return ' Its number is the lowest there, so it holds the lock.'
  if (after.exchange?.request?.text.startsWith('check ') !== true) return ''
  return after.exchange.answer?.text === 'refused'
    ? ' The service refuses it: the client’s znode is gone.'
    : ' The service finds the client’s znode, and accepts the write.'
}
