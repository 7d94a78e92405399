/** Finds the variables that a variant (a user's change of the spec) adds to the service, to a session or to a connection. */
import { type Fields, otherFields } from '../notation/added-fields.js'
import type { Connection, Service, Session } from './service-state.js'

const added = <Record extends object>(known: { readonly [Name in keyof Record]-?: 0 }) => {
  const names = Object.keys(known)
  return (record: Record): Fields => otherFields(record, names)
}

export const addedToService = added<Service>({
  settings: 0,
  now: 0,
  zxid: 0,
  epoch: 0,
  tree: 0,
  history: 0,
  sessions: 0,
  connections: 0,
  watches: 0,
  outputs: 0,
  rules: 0,
})

export const addedToSession = added<Session>({
  id: 0,
  passwd: 0,
  timeOut: 0,
  created: 0,
  heard: 0,
  connection: 0,
  givenUp: 0,
  seen: 0,
  isLocal: 0,
  state: 0,
})

export const addedToConnection = added<Connection>({ id: 0, session: 0, identities: 0, waiting: 0, life: 0 })
