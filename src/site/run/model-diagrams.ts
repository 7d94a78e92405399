/** Maps a model's states and steps to the boxes and arrows of the state diagrams, so that the state explorer can highlight them. */
import type { RecipePicture } from '../../check/model/recipe-picture.js'
import { isValue, type ShownState } from '../../check/model/shown.js'
import type { AnyModel } from '../../check/model/space.js'
import type { SessionState } from '../../check/models/session-model.js'
import { transitionId } from '../../diagram/full/diagram-marks.js'

/** A server, client or session, with its machine. */
export interface RunningMachine {
  readonly name: string
  readonly machine: string
  /** Paths such as `synchronization.receiving`: one for each parallel region. */
  readonly states: readonly string[]
}

export interface TakenArrow {
  readonly machine: string
  readonly target: string | undefined
  /** Both are absent if a variant has changed the transition, because the full diagram shows the spec. */
  readonly id?: string
  readonly phrase?: string | undefined
}

export function findTaken(model: AnyModel, before: unknown, action: unknown): readonly TakenArrow[] {
  const taken = model.coverage?.observe(() => model.next(before, action)) ?? []
  return taken.map(({ count, definition }) => ({
    machine: count.machine,
    target: definition.target?.[0]?.path.join('.'),
    ...(count.change === undefined && {
      id: transitionId(count.machine, count),
      phrase: definition.description,
    }),
  }))
}

/** @param taken the transitions that led to the state */
export function runningIn(
  model: AnyModel,
  state: unknown,
  taken: readonly TakenArrow[],
): readonly RunningMachine[] {
  const machine = model.name
  switch (machine) {
    case 'session':
      return (state as SessionState).machines.map((each, at) => ({
        name: `session ${at + 1}`,
        machine,
        states: each === null ? [] : [each.value],
      }))
    case 'watcher':
      return watchesIn(model, state)
    // These machines start anew with each request.
    case 'acl':
    case 'tree':
      return [{ name: 'the request', machine, states: [taken.at(-1)?.target ?? 'asked'] }]
    case 'client':
      return [{ name: 'the client', machine, states: [(state as { value: string }).value] }]
    default:
      return serversIn(model.show(state))
  }
}

export const clientsIn = ({ machine, clients }: RecipePicture): readonly RunningMachine[] =>
  clients.map(({ name, state }) => ({ name, machine, states: [state] }))

function watchesIn(model: AnyModel, state: unknown): readonly RunningMachine[] {
  // A variant decides whether the model runs the tables of 3.8 or of 3.9.
  const { machine } = model.coverage!.covered().transitions[0]!
  const tables = machine === 'watcher' ? ['data', 'child'] : ['data', 'child', 'persistent', 'recursive']
  const watches = model.view!(state)['watches'] as Record<string, string>[][]
  return watches.flatMap((own, at) =>
    own.map((modes) => ({
      name: `connection ${at + 1} on ${modes['path']}`,
      machine,
      states: tables.map((table) => `watching.${table}.${modes[table] ?? 'none'}`),
    })),
  )
}

function serversIn(state: ShownState): readonly RunningMachine[] {
  return Object.entries(state).flatMap(([name, part]): RunningMachine[] => {
    if (isValue(part) || !/^(server|observer) \d/.test(name)) return []
    const { role, state: at = '', election } = part as Readonly<Record<string, string | undefined>>
    if (election !== undefined && (role === undefined || role === 'looking'))
      return [{ name, machine: 'election', states: [election] }]
    if (role === undefined) return []
    const [life = ''] = role.split(/[ ,]/)
    const machine = { leading: 'leader', following: 'follower', observing: 'follower' }[life]
    return [{ name, machine: machine ?? 'server', states: [machine === undefined ? life : at] }]
  })
}
