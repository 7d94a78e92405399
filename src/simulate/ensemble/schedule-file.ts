/** Parses, validates and writes the fault schedules of `zoospec simulate`, as JSON with one fault a line. */
import * as v from 'valibot'
import { anyObject, checkShape, exactFields, integer, someFields } from '../../base/text/check-shape.js'
import { tickTime } from '../liveness/bounds.js'
import { sparesQuorum } from '../liveness/phase.js'
import { probeKinds } from '../liveness/probe-loads.js'
import { abusiveKinds } from '../overload/abusive-loads.js'
import { workloads } from '../recipes/workloads.js'
import { ConfigError, readConfig } from '../../server/config/read-config.js'
import { configFile } from './config-file.js'
import { drawnKeys, isOfGroups, logDir } from './draw-settings.js'
import {
  copyLists,
  copyServers,
  editedLists,
  type Fault,
  type Keys,
  isAboutMembers,
  isLivenessFault,
  type OverloadFault,
  type Schedule,
  spellings,
  type TimedFault,
} from './fault.js'

/** An invalid schedule file, with the place of the error. */
export class ScheduleError extends Error {
  override readonly name = 'ScheduleError'
}

const overloadFields: Readonly<Record<OverloadFault['type'], Readonly<Record<string, Field>>>> = {
  rudeClients: { kind: abusiveKinds, count: 'clients', sid: 'sid', for: 'time' },
  slowLearner: { sid: 'sid', for: 'time' },
  stopLearner: { sid: 'sid', for: 'time' },
  pauseLeader: { for: 'time' },
}

/** The most abusive clients of one fault. */
const maxClients = 2000

/** The type of each field of each fault, as `fieldShapes` checks it. A list is an enumeration; `place` is a client's index. */
const fields: Readonly<Record<Fault['type'], Readonly<Record<string, Field>>>> = {
  crash: { sid: 'sid', kind: ['kill', 'ordered', 'scattered'], for: 'time' },
  powerLoss: { kind: ['ordered', 'scattered'], for: 'time' },
  crashAtDisk: { sid: 'sid', operation: 'count', for: 'time' },
  wipe: { sid: 'sid', for: 'time' },
  cut: { from: 'sid', to: 'sid', for: 'time' },
  isolate: { sid: 'sid', for: 'time' },
  split: { side: 'sids', for: 'time' },
  reset: { a: 'sid', b: 'sid' },
  slowNetwork: { most: 'count', for: 'time' },
  slowLink: { from: 'sid', to: 'sid', most: 'count', for: 'time' },
  slowClient: { client: 'place', direction: ['in', 'out', 'both'], most: 'count', for: 'time' },
  slowDisk: { sid: 'sid', factor: 'count', for: 'time' },
  fullDisk: { sid: 'sid', files: ['all', 'log', 'data'], for: 'time' },
  reconfigure: { voters: 'sids', observers: 'sids', moved: 'sids' },
  loseConfig: { sid: 'sid', for: 'time' },
  readOnlyConfig: { sid: 'sid', for: 'time' },
  unwritableLists: { sid: 'sid', lists: ['active', 'all'], for: 'time' },
  disableReconfig: { sid: 'sid', for: 'time' },
  editList: {
    sid: 'sid',
    list: editedLists,
    pick: 'place',
    spelling: spellings,
    file: ['zoo.cfg', 'dynamic'],
    reconfigEnabled: 'boolean',
    ifRefused: ['list', 'override'],
    for: 'time',
  },
  overrideMembers: { voters: 'voters' },
  copyData: {
    from: 'sources',
    files: ['folder', 'version-2'],
    list: copyLists,
    reconfigEnabled: 'boolean',
    override: 'boolean',
  },
  setClock: { sid: 'sid', ahead: 'number' },
  clockRate: { sid: 'sid', rate: 'rate', for: 'time' },
  loseClient: { client: 'place' },
  endClient: { client: 'place' },
  pauseClient: { client: 'place', for: 'time' },
  isolateClient: { client: 'place', for: 'time' },
  resetClient: { client: 'place' },
  ...overloadFields,
  hungDisk: { sid: 'sid', files: ['log', 'all'], for: 'time' },
  thinLink: { sid: 'sid', direction: ['in', 'out', 'both'], rate: 'count', for: 'time' },
  dropConnections: { sids: 'sids', idle: 'time' },
  failLookups: { sids: 'sids', delay: 'time', for: 'time' },
  slowHousekeeping: { sids: 'sids', delay: 'time', for: 'time' },
  probeClients: { kind: probeKinds, count: 'clients', sid: 'sid', for: 'time' },
  restartXids: { for: 'time' },
}

type Field = keyof ReturnType<typeof fieldShapes> | readonly string[]

const milliseconds = integer(0, Infinity, 'milliseconds')

/** @param all the number of servers, with observers */
function fieldShapes(all: number) {
  const sid = integer(1, all, 'a server')
  const sids = v.array(sid, 'a list of servers')
  const isDistinct = (list: number[]) => list.length > 0 && new Set(list).size === list.length
  // Empty servers must not be a quorum.
  const isMajority = ({ length }: number[]) => 2 * length > copyServers && length <= copyServers
  return {
    sid,
    sids,
    voters: v.pipe(sids, v.check(isDistinct, 'one or more different servers')),
    sources: v.pipe(sids, v.check(isMajority, `a list of 2 or ${copyServers} servers`)),
    boolean: v.boolean(),
    time: milliseconds,
    count: integer(1),
    clients: integer(1, maxClients, 'a number of clients'),
    place: integer(0),
    number: v.message(v.pipe(v.number(), v.safeInteger()), 'an integer'),
    rate: v.message(v.pipe(v.number(), v.minValue(0.5), v.maxValue(2)), 'a number from 0.5 to 2'),
  }
}

const faultShape = (all: number) =>
  v.lazy((fault): v.GenericSchema => {
    const { type } = Object(fault) as { readonly type: Fault['type'] }
    if (!Object.hasOwn(fields, type)) return someFields({ type: v.picklist(Object.keys(fields)) })
    const shapes = fieldShapes(all)
    const own = Object.entries(fields[type]).map(([name, field]) => {
      const shape = typeof field === 'string' ? shapes[field] : v.picklist(field)
      return [name, type === 'fullDisk' && name === 'files' ? v.optional(shape) : shape] as const
    })
    return exactFields<v.ObjectEntries>({
      type: v.string(),
      ...Object.fromEntries(own),
      ...(type === 'crash' && { settings: v.optional(anyObject()) }),
    })
  })

const scheduleShape = ({ servers, observers }: Pick<Schedule, 'servers' | 'observers'>) =>
  exactFields({
    seed: integer(0),
    servers: integer(1),
    observers: integer(0),
    clients: integer(1),
    duration: integer(1),
    undeclared: v.optional(v.boolean()),
    localSessions: v.optional(v.boolean()),
    overload: v.optional(v.boolean()),
    recipes: v.optional(
      v.pipe(v.array(v.picklist(Object.keys(workloads))), v.nonEmpty('a list of one or more recipes')),
    ),
    liveness: v.optional(
      exactFields({
        quorum: v.pipe(
          v.array(integer(1, servers, 'a voter')),
          v.check((sids) => 2 * new Set(sids).size > servers, 'a majority of the voters'),
        ),
        socketBuffer: integer(1, Infinity, 'a number of bytes'),
        timing: v.optional(
          exactFields({
            tickTime: integer(100, tickTime),
            initLimit: integer(1, 100_000),
            syncLimit: integer(1, 20),
          }),
        ),
      }),
    ),
    settings: v.optional(anyObject()),
    memberSettings: v.optional(
      v.pipe(
        v.array(anyObject()),
        v.maxLength(servers + observers, 'a list with at most one object for each server'),
      ),
    ),
    faults: v.array(exactFields({ at: milliseconds, fault: faultShape(servers + observers) })),
  } satisfies Record<keyof Schedule, unknown>)

export function scheduleText({ faults, ...rest }: Schedule): string {
  const head = JSON.stringify(rest, null, 2).slice(0, -2)
  const lines = faults.map((fault) => `    ${JSON.stringify(fault)}`)
  return `${head},\n  "faults": [${lines.length === 0 ? '' : `\n${lines.join(',\n')}\n  `}]\n}\n`
}

/** @throws ScheduleError */
export function readSchedule(text: string): Schedule {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (error) {
    throw new ScheduleError(`not JSON: ${(error as Error).message}`)
  }
  const schedule = checkShape(
    scheduleShape(Object(value) as Schedule),
    value,
    'the file',
    (message) => new ScheduleError(message),
  ) as Schedule
  const { servers, observers, liveness, recipes, settings, memberSettings = [], faults } = schedule
  if (liveness !== undefined && recipes !== undefined)
    throw new ScheduleError(
      '"liveness" can\'t be combined with "recipes", whose checks need the tree for themselves',
    )
  if (servers + observers === 1)
    throw new ScheduleError('"servers" is 1, too few for an ensemble; expected more servers, or "observers"')
  if (settings !== undefined) checkKeys(settings, '"settings"', 'all', schedule)
  memberSettings.forEach((keys, at) => checkKeys(keys, `memberSettings[${at}]`, 'member', schedule))
  faults.forEach((timed, at) => checkFault(timed, `faults[${at}]`, schedule))
  return schedule
}

function checkKeys(
  keys: Keys,
  place: string,
  scope: keyof typeof drawnKeys,
  { servers, observers, overload, liveness }: Omit<Schedule, 'faults'>,
): void {
  const mayHaveGroups = scope === 'all' && overload !== true && liveness === undefined
  for (const [key, given] of Object.entries(keys)) {
    if (!drawnKeys[scope].includes(key) && !(mayHaveGroups && isOfGroups(key)))
      throw new ScheduleError(`${place} has the key ${key}; expected ${drawnKeys[scope].join(', ')}`)
    if (key === 'dataLogDir' ? given !== logDir : !/^[\w.:-]+$/.test(String(given)))
      throw new ScheduleError(
        `${place}: ${key} is ${JSON.stringify(given)}; expected ${key === 'dataLogDir' ? logDir : 'a word or a number'}`,
      )
  }
  const sids = Array.from({ length: servers + observers }, (_, at) => at + 1)
  try {
    const [warning] = readConfig(configFile(sids, servers, keys), place).warnings
    if (warning !== undefined) throw new ConfigError(warning.replace(/\. [A-Z].*/, ''))
  } catch (error) {
    // The line numbers are those of a generated file.
    throw error instanceof ConfigError ? new ScheduleError(error.message.replace(/:\d+: /, ': ')) : error
  }
}

/** @throws ScheduleError if a fault doesn't fit the liveness phase, or needs one */
function checkPhase(
  { at, fault }: TimedFault,
  place: string,
  { liveness, duration }: Omit<Schedule, 'faults'>,
): void {
  if (liveness === undefined) {
    if (isLivenessFault(fault) && fault.type !== 'slowHousekeeping')
      throw new ScheduleError(
        `${place}: ${fault.type} needs a liveness phase; expected "liveness" in the file`,
      )
  } else if (isAboutMembers(fault))
    throw new ScheduleError(
      `${place}: ${fault.type} can't be combined with "liveness", whose quorum is fixed`,
    )
  else if (at > duration && !sparesQuorum(fault, liveness.quorum))
    throw new ScheduleError(
      `${place}: ${fault.type} harms the healed quorum; expected other servers than ${liveness.quorum.join(', ')}, or a time up to ${duration}`,
    )
}

function checkFault(timed: TimedFault, place: string, schedule: Schedule): void {
  const { fault } = timed
  if (fault.type === 'crash' && fault.settings !== undefined)
    checkKeys(fault.settings, `${place}.fault.settings`, 'restart', schedule)
  if (fault.type in overloadFields && schedule.overload !== true && schedule.liveness === undefined)
    throw new ScheduleError(
      `${place}: ${fault.type} needs small limits; expected "overload": true in the file`,
    )
  if (isAboutMembers(fault) && Object.keys(schedule.settings ?? {}).some(isOfGroups))
    throw new ScheduleError(
      `${place}: ${fault.type} can't be combined with groups, since drawn lists have none`,
    )
  checkPhase(timed, place, schedule)
}
