/** Follows each message from its sending to its end, by comparing the channels before and after a step. */
import type { Message } from '../../../../spec/ensemble/composed-server.js'
import type { NetworkAction } from '../../../check/model/network.js'
import { canonical } from '../../../check/values/canonical.js'
import type { Flight } from '../picture.js'
import type { EnsembleState } from './ensemble-picture.js'
import { contentOf } from './message-content.js'
import { labelOf } from './message-labels.js'

/** The messages on their way by channel, oldest first, as `lane from to`. Null stands for a connection's end, which isn't drawn. */
export type OnTheirWay = ReadonlyMap<string, readonly (number | null)[]>

interface Followed {
  readonly flights: readonly Flight[]
  readonly onTheirWay: OnTheirWay
}

export function followMessages(
  flights: readonly Flight[],
  onTheirWay: OnTheirWay,
  before: EnsembleState,
  action: NetworkAction<unknown>,
  after: EnsembleState,
  at: number,
): Followed {
  const all = [...flights]
  const now = new Map(onTheirWay)
  after.channels.forEach((senders, lane) =>
    senders.forEach((receivers, from) =>
      receivers.forEach((channel, to) => {
        const was = before.channels[lane]![from]![to]!
        if (channel === was || (channel.length === 0 && was.length === 0)) return
        const key = `${lane} ${from} ${to}`
        const ids = now.get(key) ?? []
        const gone = goneFrom(was, channel)
        const isDelivered =
          action.kind === 'deliver' && action.lane === lane && action.from === from && action.to === to
        ids.slice(0, gone).forEach((id, place) => {
          if (id !== null)
            all[id] = { ...all[id]!, endsAt: at, ...(isDelivered && place === 0 ? {} : { isLost: true }) }
        })
        const sent = channel.slice(was.length - gone).map((message): number | null => {
          if (message === null) return null
          const id = all.length
          all.push({
            id,
            from: `server ${from}`,
            to: `server ${to}`,
            ...labelOf(message, after.world.proposed ?? []),
            content: contentOf(message, after.world.proposed ?? [], after.world.committed),
            sentAt: at,
          })
          return id
        })
        now.set(key, [...ids.slice(gone), ...sent])
      }),
    ),
  )
  return { flights: all, onTheirWay: now }
}

/** How many of the oldest messages have left a channel. */
function goneFrom(was: readonly (Message | null)[], now: readonly (Message | null)[]): number {
  const texts = now.map(canonical)
  for (let gone = 0; gone < was.length; gone++) {
    const left = was.slice(gone)
    if (left.length <= now.length && left.every((message, at) => canonical(message) === texts[at]))
      return gone
  }
  return was.length
}
