/** Formats the runs of `scene-runs.ts` for counterexamples and traces. A scene is a test fixture, and a move is a request or fault. */
import { addedToService, addedToSession } from '../../../../../spec/service/added-to-service.js'
import type { Service } from '../../../../../spec/service/service-state.js'
import { containerOwner, sessionOf as ownerOf } from '../../../../../spec/tree/owners.js'
import { openAcl } from '../../../../../spec/vocabulary/index.js'
import { isSameValue } from '../../../../core/machine/same-value.js'
import type { StepDescription } from '../../../model/model.js'
import type { ShownState } from '../../../model/shown.js'
import { formatAcl } from '../../format-codes.js'
import { listVariables, messagesOf, showVariables } from '../format-service.js'
import { bare, sessionOf } from '../plain-state.js'
import { listWatches } from '../taken.js'
import { formatMove, type World } from './moves.js'
import type { MoveOutcome } from './play.js'
import type { Scene } from './scenes.js'

export function tellMove(outcome: MoveOutcome): StepDescription {
  const { move, taken, world } = outcome
  const service = world.clients.length
  const { texts } = messagesOf(taken, service)
  // Every request arrives by the same rules.
  const deciding = taken.filter(({ event }, at) => event.type !== 'request' || at === taken.length - 1)
  return {
    text: [formatMove(move), ...texts].join('; '),
    rules: [...new Set(deciding.flatMap(({ after }) => after.rules))],
    process: move.kind === 'reap' ? service : move.client,
    event: { name: 'move', events: eventsIn([outcome]) },
    outputs: outputsIn([outcome]),
  }
}

/** @param isStopped whether a violation has ended the setup */
export function tellSetup(
  { name, settings }: Scene,
  outcomes: readonly MoveOutcome[],
  isStopped: boolean,
): StepDescription {
  const last = tellMove(outcomes.at(-1)!)
  return {
    ...(isStopped
      ? { ...last, text: `while the clients set up a scene, ${last.text}` }
      : { text: `the clients set up a scene: ${name}`, rules: [] }),
    event: { name: 'setUp', settings, events: eventsIn(outcomes) },
    outputs: outputsIn(outcomes),
  }
}

const stepsIn = (outcomes: readonly MoveOutcome[]) => outcomes.flatMap(({ taken }) => taken)
const eventsIn = (outcomes: readonly MoveOutcome[]) => stepsIn(outcomes).map(({ event }) => event)
const outputsIn = (outcomes: readonly MoveOutcome[]) =>
  stepsIn(outcomes).flatMap(({ after }) => after.outputs)

const changedNodes = ({ tree }: Service) =>
  [...tree].filter(([path, node]) => !isSameValue(bare.get(path), node))

export const viewWorld = ({ service }: World) => ({
  nodes: changedNodes(service).map(([path, node]) => ({ path, ...node })),
  sessions: [...service.sessions.keys()],
  watches: listWatches(service.watches),
})

export function showWorld({ service, clients }: World, left: number): ShownState {
  const nodes = changedNodes(service).map(([path, { version, ephemeralOwner, acl }]) => {
    const owner = ownerOf(ephemeralOwner, service.settings)
    const details = [
      version > 0 && `version ${version}`,
      owner !== undefined && `client ${owner}'s`,
      ephemeralOwner === containerOwner && 'a container',
      !isSameValue(acl, openAcl) && formatAcl(acl),
    ].filter(Boolean)
    return details.length === 0 ? path : `${path} (${details.join('; ')})`
  })
  const shown = clients.map((_, at) => [`client ${at + 1}`, showClient(service, at)] as const)
  return {
    nodes: nodes.sort(),
    ...Object.fromEntries(shown),
    ...showVariables(addedToService(service)),
    'requests left': String(left),
  }
}

function showClient({ sessions, watches }: Service, client: number): readonly string[] {
  const session = sessions.get(sessionOf(client))
  if (session === undefined) return ['no session']
  const own = listWatches(watches).filter(({ connection }) => connection === session.connection)
  return [
    `session ${session.state ?? (session.givenUp ? 'given up' : 'living')}`,
    session.connection === null ? 'disconnected' : 'connected',
    ...own.map(({ table, path, mode }) => `${mode === 'standard' ? table : mode} watch ${path}`),
    ...listVariables(addedToSession(session)),
  ]
}
