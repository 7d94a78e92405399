/**
 * Rewords a model's steps and states for the state explorer, with the labels of the simplified state diagrams. The models' own
 * texts can't change, because replays of stored counterexamples compare them line by line.
 */
import { type Acl, AddWatchMode, errorName, Perms, WatcherType } from '../../../spec/vocabulary/index.js'
import type { StepDescription } from '../../check/model/model.js'
import type { ShownState } from '../../check/model/shown.js'
import type { AnyModel } from '../../check/model/space.js'
import type { SessionState } from '../../check/models/session-model.js'
import type { SessionAction } from '../../check/models/session/session-steps.js'
import { paths, type WatchAction, type WatcherAction } from '../../check/models/watcher/watcher-steps.js'
import { formatAcl, permissionNames } from './acl-runs.js'
import { findTaken, type TakenArrow } from './model-diagrams.js'

/** `told` is the model's own description of the step. A `phrase` is the label of a transition that the step has taken. */
export function phraseStep(model: AnyModel, before: unknown, action: unknown, told: StepDescription): string {
  // The picture of a recipe shows the same words as its steps.
  if (model.picture !== undefined) return told.text
  const taken = findTaken(model, before, action)
  const last = taken.at(-1)
  switch (model.name) {
    case 'session':
      return sessionStep(action as SessionAction, last?.phrase) ?? told.text
    case 'watcher':
      return watcherStep(action as WatcherAction, told)
    case 'acl':
      return `${aclQuestion(told)} → ${last?.phrase ?? last?.target ?? 'no decision'}`
    case 'tree': {
      const [request, result] = told.tracedText!.split(' comes to ')
      const acl = told.event!['acl'] as readonly Acl[] | undefined
      const given = acl === undefined || acl[0]?.perms === Perms.ALL ? '' : ` (ACL: ${formatAcl(acl)})`
      return `${request}${given} → ${last?.phrase ?? result ?? 'no decision'}`
    }
    default:
      return processStep(model, action as { kind?: string }, told, taken)
  }
}

/** The model's own text stays where it has values that no phrase has: a packet, or another server. */
function processStep(
  { name, processes }: AnyModel,
  { kind }: { kind?: string },
  { text, process, messages = [] }: StepDescription,
  taken: readonly TakenArrow[],
): string {
  // An action of the environment ("world"), such as an election's result, can move several servers, so no one label fits.
  if (kind === 'world' && name !== 'election') return text
  // Some phrases name only the usual case: not every ACK commits a write, and not only silence ends a role.
  const arrows = taken.filter(
    ({ id = '', target }) =>
      target !== undefined && /^(election|leader|follower|client)\//.test(id) && !id.includes('/GIVE_UP/'),
  )
  const phrases = [...new Set(arrows.flatMap(({ phrase }) => phrase ?? []))].join(' → ')
  const who = name === 'client' ? name : processes[process ?? -1]
  if (phrases === '' || who === undefined) return text
  const hasValues = kind === 'deliver' || kind === 'greet' || messages.some(({ as }) => as === 'taken')
  return hasValues ? `${text} → ${phrases}` : `${who}: ${phrases}`
}

export function phraseState(model: AnyModel, state: unknown): ShownState {
  const shown = model.show(state)
  if (model.picture !== undefined) return shown
  switch (model.name) {
    case 'session':
      return sessionState(state as SessionState)
    case 'acl':
      return { ...shown, acl: formatAcl(model.view!(state)['acl'] as readonly Acl[]) }
    case 'tree': {
      const named = (_: string, perms: string) =>
        `anyone may ${(perms === 'ALL' ? permissionNames(Perms.ALL) : perms.split('|')).join(', ')}`
      return { ...shown, nodes: (shown['nodes'] as string).replaceAll(/world:anyone:([A-Z|]+)/g, named) }
    }
    default:
      return shown
  }
}

/** A tick is two of the model's time units. With the usual tickTime of 2 s, a unit is shown as a second. */
const sessionState = ({ machines, silent }: SessionState): ShownState =>
  Object.fromEntries(
    machines.map((each, at) => {
      const name = `session ${at + 1}`
      if (each === null) return [name, { state: 'not opened yet' }]
      const { value, connection, timeOut, overdueIn } = each
      const place = { state: value, connection: String(connection ?? 'none') }
      if (/^(closing|ended)/.test(value)) return [name, place]
      const expires = overdueIn > 0 ? `in ${overdueIn} s` : 'at the next check'
      return [name, { ...place, timeout: `${timeOut} s`, 'silent for': `${silent[at]} s`, expires }]
    }),
  )

/** For transitions that the full diagram doesn't show. */
const sessionEvents: Readonly<Partial<Record<SessionAction['kind'], string>>> = {
  created: 'createSession is committed',
  touch: 'the client sends a request or a ping',
  disconnect: 'the connection breaks',
  'check expiry': 'the leader checks its timeout',
  close: 'the client closes the session',
  ended: 'closeSession is committed',
}

function sessionStep(action: SessionAction, phrase: string | undefined): string | undefined {
  if (action.kind === 'pass') return '1 s passes, which is half a tick'
  const who = `session ${action.session + 1}`
  switch (action.kind) {
    case 'open':
      return `${who}: a client connects, and asks for a timeout of ${action.asked}\u00a0s`
    case 'renew': {
      const attempt = `a client reconnects with ${action.isRight ? 'the right' : 'a wrong'} password`
      return `${who}: ${phrase ?? attempt} (it asks for ${action.asked}\u00a0s)`
    }
    case 'learner silent':
      return `${who}: the server of connection ${action.connection} doesn’t report it to the leader`
    default: {
      const words = phrase ?? sessionEvents[action.kind]
      return words && `${who}: ${words}`
    }
  }
}

function aclQuestion({ event }: StepDescription): string {
  const { name, connection, perms, acl, scheme, auth } = event!
  const who = `connection ${Number(connection) + 1}`
  if (name === 'judge') return `${who} needs ${permissionNames(Number(perms)).join(' or ')}`
  if (name === 'prove')
    return `${who} sends auth: ${String(scheme)}, ${(auth as string | null) ?? 'no credentials'}`
  return `${who} sets the ACL: ${acl === null ? 'null' : formatAcl(acl as readonly Acl[])}`
}

const changes = {
  created: 'create',
  deleted: 'delete',
  dataChanged: 'setData',
  childrenChanged: 'create or delete a child of',
}

function watcherStep(action: WatcherAction, { text }: StepDescription): string {
  const [, ...notifications] = text.split('; ')
  return [watcherEvent(action), ...notifications].join(' → ')
}

function watcherEvent(action: WatcherAction): string {
  if (action.kind === 'change') return `${changes[action.type]} ${paths[action.path]}`
  const who = `connection ${action.connection + 1}`
  if (action.kind === 'deed') return `${who}: ${watchRequest(action.deed, paths[action.path]!)}`
  return action.kind === 'lost' ? `${who} ends` : `${who}: the reconnected client sets its watches again`
}

function watchRequest(request: WatchAction, path: string): string {
  switch (request.kind) {
    case 'read':
      return `${request.op} ${path} with a watch${request.err === 0 ? '' : `, answered with ${errorName(request.err)}`}`
    case 'add':
      return `${request.mode === AddWatchMode.persistent ? '' : 'recursive '}addWatch ${path}`
    case 'remove':
      return `removeWatches ${path}, type ${Object.entries(WatcherType).find(([, type]) => type === request.type)![0]}`
    case 'set': {
      const { list, node } = request
      const asked = `setWatches with its ${list} watch on ${path}`
      if (list === 'persistent' || list === 'recursive') return asked
      if (node === null) return `${asked}, which is missing`
      return `${asked}, which ${node.mzxid > 1 ? 'has new data' : node.pzxid > 1 ? 'has other children' : 'is unchanged'}`
    }
  }
}
