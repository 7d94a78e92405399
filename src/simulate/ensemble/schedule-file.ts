/** Parses, validates and writes the fault schedules of `zoospec simulate`, as JSON with one fault a line. */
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
  type LivenessPhase,
  type OverloadFault,
  type Schedule,
  spellings,
  type TimedFault,
  type Timing,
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

/** The type of each field of each fault, as `problemOf` checks it. A list is an enumeration; `place` is a client's index. */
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

type Field =
  | 'sid'
  | 'sids'
  | 'voters'
  | 'sources'
  | 'boolean'
  | 'time'
  | 'count'
  | 'clients'
  | 'place'
  | 'number'
  | 'rate'
  | readonly string[]

const scheduleKeys = Object.keys({
  seed: true,
  servers: true,
  observers: true,
  clients: true,
  duration: true,
  localSessions: true,
  recipes: true,
  overload: true,
  liveness: true,
  settings: true,
  memberSettings: true,
  faults: true,
} satisfies Record<keyof Schedule, true>)

const isWhole = (value: unknown): value is number => Number.isSafeInteger(value)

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
  const given = record(value, 'the file', scheduleKeys)
  const number = (key: string, min: number) => {
    const found = given[key]
    if (isWhole(found) && found >= min) return found
    throw new ScheduleError(`"${key}" is ${JSON.stringify(found)}; expected a whole number of ${min} or more`)
  }
  const isSet = (key: string) => {
    const found = given[key] ?? false
    if (typeof found === 'boolean') return found
    throw new ScheduleError(`"${key}" is ${JSON.stringify(found)}; expected true or false`)
  }
  const size = {
    seed: number('seed', 0),
    servers: number('servers', 1),
    observers: number('observers', 0),
    clients: number('clients', 1),
    duration: number('duration', 1),
    ...(isSet('localSessions') ? { localSessions: true } : {}),
    ...(isSet('overload') ? { overload: true } : {}),
    ...('recipes' in given ? { recipes: readRecipes(given['recipes']) } : {}),
    ...('liveness' in given ? { liveness: readPhase(given['liveness'], number('servers', 1)) } : {}),
  }
  if ('liveness' in size && 'recipes' in size)
    throw new ScheduleError(
      '"liveness" can\'t be combined with "recipes", whose checks need the tree for themselves',
    )
  if (size.servers + size.observers === 1)
    throw new ScheduleError('"servers" is 1, too few for an ensemble; expected more servers, or "observers"')
  const { faults } = given
  if (!Array.isArray(faults)) throw new ScheduleError('"faults" is missing; expected a list')
  const head = { ...size, ...readSettings(given, size) }
  return { ...head, faults: faults.map((fault, at) => readTimed(fault, `faults[${at}]`, head)) }
}

function readSettings(
  { settings, memberSettings }: Record<string, unknown>,
  size: Omit<Schedule, 'faults'>,
): Pick<Schedule, 'settings' | 'memberSettings'> {
  const common = settings === undefined ? {} : { settings: readKeys(settings, '"settings"', 'all', size) }
  if (memberSettings === undefined) return common
  if (!Array.isArray(memberSettings) || memberSettings.length > size.servers + size.observers)
    throw new ScheduleError(
      '"memberSettings" is invalid; expected a list with at most one object for each server',
    )
  return {
    ...common,
    memberSettings: memberSettings.map((keys, at) => readKeys(keys, `memberSettings[${at}]`, 'member', size)),
  }
}

function readKeys(
  value: unknown,
  place: string,
  scope: keyof typeof drawnKeys,
  { servers, observers, overload, liveness }: Omit<Schedule, 'faults'>,
): Keys {
  const keys = record(value, place) as Keys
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
  return keys
}

function readRecipes(value: unknown): readonly string[] {
  const known = Object.keys(workloads)
  const isKnown = (name: unknown): name is string => known.some((each) => each === name)
  if (Array.isArray(value) && value.length > 0 && value.every(isKnown)) return value
  throw new ScheduleError(`"recipes" is ${JSON.stringify(value)}; expected a list of ${known.join(', ')}`)
}

function readPhase(value: unknown, servers: number): LivenessPhase {
  const { quorum, socketBuffer, timing } = record(value, '"liveness"', ['quorum', 'socketBuffer', 'timing'])
  const isVoter = (sid: unknown): sid is number => isWhole(sid) && sid >= 1 && sid <= servers
  if (!Array.isArray(quorum) || !quorum.every(isVoter) || 2 * new Set(quorum).size <= servers)
    throw new ScheduleError(
      `liveness.quorum is ${JSON.stringify(quorum)}; expected a majority of the voters, 1 to ${servers}`,
    )
  if (!isWhole(socketBuffer) || socketBuffer < 1)
    throw new ScheduleError(
      `liveness.socketBuffer is ${JSON.stringify(socketBuffer)}; expected 1 or more bytes`,
    )
  return { quorum, socketBuffer, ...(timing === undefined ? {} : { timing: readTiming(timing) }) }
}

function readTiming(value: unknown): Timing {
  const given = record(value, 'liveness.timing', ['tickTime', 'initLimit', 'syncLimit'])
  const read = (key: keyof Timing, min: number, max: number) => {
    const found = given[key]
    if (isWhole(found) && found >= min && found <= max) return found
    throw new ScheduleError(`liveness.timing.${key} is ${JSON.stringify(found)}; expected ${min} to ${max}`)
  }
  return {
    tickTime: read('tickTime', 100, tickTime),
    initLimit: read('initLimit', 1, 100_000),
    syncLimit: read('syncLimit', 1, 20),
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

function readTimed(value: unknown, place: string, size: Omit<Schedule, 'faults'>): TimedFault {
  const { at, fault } = record(value, place, ['at', 'fault'])
  if (!isWhole(at) || at < 0)
    throw new ScheduleError(`${place}.at is ${JSON.stringify(at)}; expected milliseconds of 0 or more`)
  const given = record(fault, `${place}.fault`)
  const known = fields[given['type'] as Fault['type']]
  if (known === undefined)
    throw new ScheduleError(
      `${place}.fault.type is ${JSON.stringify(given['type'])}; expected one of ${Object.keys(fields).join(', ')}`,
    )
  for (const [name, field] of Object.entries(known)) {
    if (given['type'] === 'fullDisk' && name === 'files' && !(name in given)) continue
    const wrong = problemOf(field, given[name], size)
    if (wrong !== undefined)
      throw new ScheduleError(`${place}.fault.${name} is ${JSON.stringify(given[name])}; expected ${wrong}`)
  }
  const hasSettings = given['type'] === 'crash' && 'settings' in given
  if (hasSettings) readKeys(given['settings'], `${place}.fault.settings`, 'restart', size)
  const other = Object.keys(given).find(
    (name) => name !== 'type' && !(hasSettings && name === 'settings') && !(name in known),
  )
  if (other !== undefined)
    throw new ScheduleError(`${place}.fault.${other} is not a field of ${String(given['type'])}`)
  if (String(given['type']) in overloadFields && size.overload !== true && size.liveness === undefined)
    throw new ScheduleError(
      `${place}: ${String(given['type'])} needs small limits; expected "overload": true in the file`,
    )
  if (given['type'] === 'wipe' && (given['sid'] as number) <= size.servers)
    throw new ScheduleError(
      `${place}: server ${String(given['sid'])} votes, and its disk may have the only copy of a vote; expected an observer`,
    )
  const timed = { at, fault: given as unknown as Fault }
  if (isAboutMembers(timed.fault) && Object.keys(size.settings ?? {}).some(isOfGroups))
    throw new ScheduleError(
      `${place}: ${timed.fault.type} can't be combined with groups, since drawn lists have none`,
    )
  checkPhase(timed, place, size)
  return timed
}

/** Describes what was expected instead of an invalid value; undefined if the value is valid. */
function problemOf(field: Field, value: unknown, { servers, observers }: Omit<Schedule, 'faults'>) {
  const all = servers + observers
  const isSid = (of: unknown) => isWhole(of) && of >= 1 && of <= all
  switch (field) {
    case 'sid':
      return isSid(value) ? undefined : `a server, 1 to ${all}`
    case 'sids':
      return Array.isArray(value) && value.every(isSid) ? undefined : `a list of servers, 1 to ${all}`
    case 'voters':
      return Array.isArray(value) &&
        value.length > 0 &&
        value.every(isSid) &&
        new Set(value).size === value.length
        ? undefined
        : `one or more different servers, 1 to ${all}`
    case 'sources':
      // Empty servers must not be a quorum.
      return Array.isArray(value) &&
        value.every(isSid) &&
        2 * value.length > copyServers &&
        value.length <= copyServers
        ? undefined
        : `a list of 2 or ${copyServers} servers, 1 to ${all}`
    case 'boolean':
      return typeof value === 'boolean' ? undefined : 'true or false'
    case 'time':
      return isWhole(value) && value >= 0 ? undefined : 'milliseconds of 0 or more'
    case 'count':
      return isWhole(value) && value >= 1 ? undefined : 'a whole number of 1 or more'
    case 'clients':
      return isWhole(value) && value >= 1 && value <= maxClients ? undefined : `1 to ${maxClients} clients`
    case 'place':
      return isWhole(value) && value >= 0 ? undefined : 'a whole number of 0 or more'
    case 'number':
      return isWhole(value) ? undefined : 'a whole number'
    case 'rate':
      return typeof value === 'number' && value >= 0.5 && value <= 2 ? undefined : 'a number from 0.5 to 2'
    default:
      return field.includes(String(value)) ? undefined : `one of ${field.join(', ')}`
  }
}

/** @param keys all that it may have, since a run would pass without what a misspelt key asks for */
function record(value: unknown, place: string, keys?: readonly string[]): Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new ScheduleError(`${place} is ${JSON.stringify(value)}; expected an object`)
  const other = Object.keys(value).find((key) => keys?.includes(key) === false)
  if (other === undefined) return value as Record<string, unknown>
  throw new ScheduleError(`${place} has the key ${JSON.stringify(other)}; expected ${keys!.join(', ')}`)
}
