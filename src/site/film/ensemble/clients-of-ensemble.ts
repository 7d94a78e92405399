/** Clients of an ensemble: their requests, and whether they were answered. The model has only the requests. */
import type { WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import type { ChangingStep } from '../../../../spec/reconfiguration/own-elections.js'
import type { ClientMood, ClientPicture } from '../picture.js'
import { type EnsembleState, partsOf } from './ensemble-picture.js'
import type { EnsembleAction } from './natural-pace.js'

/** A write that a client asked a server for. */
export interface Asked {
  readonly write: number
  /** From 0. */
  readonly server: number
  readonly mood: ClientMood
}

type ChangeOfMembers = Extract<ChangingStep['action'], { readonly do: 'reconfigure' }>

export function followAsked(
  asked: readonly Asked[],
  action: EnsembleAction,
  { locals, world }: EnsembleState,
): readonly Asked[] {
  const wanted = action.kind === 'world' ? (action.action as WorldAction | ChangeOfMembers) : null
  const all: readonly Asked[] =
    wanted?.do === 'request' || wanted?.do === 'reconfigure'
      ? [...asked, { write: world.requests!, server: wanted.server - 1, mood: 'waiting' }]
      : asked
  return all.map((each) => {
    const { server } = partsOf(locals[each.server]!)
    if (each.mood !== 'waiting' || server === undefined) return each
    if (server.life === 'down' || server.life === 'looking') return { ...each, mood: 'failed' }
    const isDone = server.peer.database.txns.some(({ request }) => request === each.write)
    return isDone ? { ...each, mood: 'done' } : each
  })
}

/** One client for each server that was asked, with its last request. */
export function clientsOf(asked: readonly Asked[]): readonly ClientPicture[] {
  const last = new Map(asked.map((each) => [each.server, each]))
  return [...last.values()].map(({ write, server, mood }) => ({
    name: 'client',
    server,
    says: {
      waiting: `write ${write}`,
      done: `write ${write} is done`,
      failed: `no answer to ${write}`,
      idle: '',
    }[mood],
    mood,
    watches: [],
    sessionLeft: null,
  }))
}
