/** Swarm testing of `zoo.cfg`: each seed gives other values to a random subset of the server's keys. */
import { Random } from '../../base/random/random.js'
import { memberKeys, offeredKeys } from '../../server/config/config.js'
import { type Fault, isAboutMembers, type Keys, type Schedule } from './fault.js'

type Choices = Readonly<Record<string, readonly Keys[string][]>>

export const logDir = '/log'
const randomStream = 11
const housekeepingStream = 10

/** Members may differ in these, and a restart may change them. */
const ownChoices: Choices = {
  snapCount: [10, 40, 100_000],
  snapSizeLimitInKb: [-1, 4, 16],
  txnLogSizeLimitInKb: [1, 16],
  preAllocSize: [0, 1, 5, 256],
  'groupCommit.enabled': [false],
  'autopurge.snapRetainCount': [5],
  'autopurge.purgeInterval': ['2s', '10s', 0],
  'snapshot.trust.empty': [true],
  'snapshot.compression.method': ['gz', 'snappy'],
  'digest.enabled': [false],
  'serializeLastProcessedZxid.enabled': [false],
  'closeSessionTxn.enabled': [false],
  'znode.container.checkIntervalMs': [200, 5000],
  'znode.container.maxPerMinute': [600],
  'audit.enable': [true],
  commitLogCount: [2000],
  snapshotSizeFactor: [-1, 0, 1],
  forceSnapshotSync: [true],
  syncEnabled: [false],
  'leader.maxConcurrentSnapSyncs': [1],
}

/** Members may differ in these, but each keeps its value. */
const folderChoices: Choices = {
  dataLogDir: [logDir],
  'db.autocreate': [false],
  'datadir.autocreate': [false],
}

/** The deadlines of overload and liveness assume the defaults of these timeouts. */
const timeoutChoices: Choices = {
  'observer.election.DelayMs': [0, 2000],
  connectToLearnerMasterLimit: [1, 6],
  'fastleader.minNotificationInterval': [50, 1000],
  'fastleader.maxNotificationInterval': [1000],
  cnxTimeout: [500],
  quorumCnxnTimeoutMs: [500],
}

/** These delay or refuse clients, so only runs without deadlines for clients draw them. */
const limitChoices: Choices = {
  leaderServes: ['no'],
  globalOutstandingLimit: [1, 3],
  'nio.sessionlessCnxnTimeout': [1000],
  request_throttle_max_requests: [1, 3],
  throttled_op_wait_time: [2, 20],
  request_stale_latency_check: [true],
  request_throttle_drop_stale: [false],
  largeRequestThreshold: [1000],
  largeRequestMaxBytes: [10_000],
  connection_throttle_tokens: [2],
  connection_throttle_fill_time: [50],
  connection_throttle_fill_count: [2],
  connection_throttle_freeze_time: [10],
  connection_throttle_drop_increase: [0.05],
  connection_throttle_drop_decrease: [0.05],
  connection_throttle_decrease_ratio: [0.5],
  connection_throttle_weight_enabled: [true],
  connection_throttle_global_session_weight: [5],
  connection_throttle_renew_session_weight: [1],
  connection_throttle_local_session_weight: [2],
}

/** These change the answers, so all members and the spec have the same values. */
const commonChoices: Choices = {
  release: ['3.8'],
  skipACL: ['yes'],
  extendedTypesEnabled: [false],
  emulate353TTLNodes: [true],
  'znode.container.maxNeverUsedIntervalMs': [0, 1000],
}

const restart = Object.keys({ ...ownChoices, ...timeoutChoices })
const member = [...restart, ...Object.keys(folderChoices)]

/** The keys of `zoo.cfg` that a schedule file may set, by their place in it. */
export const drawnKeys = {
  /** In a member's restart. */
  restart,
  /** In the first settings of one member. */
  member,
  /** In the settings of all members, which may also have `group.N` and `weight.N`. */
  all: [...member, ...Object.keys({ ...limitChoices, ...commonChoices })],
}

/** Replaces a schedule's settings by those of its seed. */
export function withSettings(schedule: Schedule): Schedule {
  const { seed, servers, observers, faults, liveness, overload, recipes } = schedule
  const random = new Random(seed, randomStream)
  const share = random.pick([0.1, 0.3, 0.5])
  const draw = (choices: Choices): Keys =>
    Object.fromEntries(
      [...offeredKeys, ...memberKeys]
        .filter(({ key }) => key in choices && random.part() < share)
        .map(({ key }) => [key, random.pick(choices[key]!)]),
    )
  const isTimed = liveness !== undefined || overload === true || recipes !== undefined
  const changeable = isTimed ? ownChoices : { ...ownChoices, ...timeoutChoices }
  const drawOwn = () => draw({ ...changeable, ...folderChoices })
  const isMixed = random.below(3) === 0
  const hasGroups = !isTimed && !faults.some(({ fault }) => isAboutMembers(fault)) && random.part() < share
  const vary = (fault: Fault): Fault => {
    if (fault.type === 'fullDisk') return { ...fault, files: random.pick(['all', 'log', 'data'] as const) }
    return fault.type === 'crash' && random.part() < share ? { ...fault, settings: draw(changeable) } : fault
  }
  return {
    ...schedule,
    settings: {
      ...(isMixed ? {} : drawOwn()),
      ...(isTimed ? {} : draw({ ...commonChoices, ...limitChoices })),
      ...(hasGroups ? drawGroups(random, servers) : {}),
    },
    memberSettings: isMixed ? Array.from({ length: servers + observers }, drawOwn) : [],
    faults: faults.map(({ at, fault }) => ({ at, fault: vary(fault) })),
    undeclared: random.below(2) === 0,
  }
}

/** Gives half of the seeds slow snapshots and purges, so that writes and elections happen while they run. */
export function withSlowHousekeeping(schedule: Schedule): Schedule {
  const { seed, servers, observers, duration } = schedule
  const others = schedule.faults.filter(({ fault }) => fault.type !== 'slowHousekeeping')
  const delay = new Random(seed, housekeepingStream).pick([0, 0, 0, 20, 200, 2000])
  const sids = Array.from({ length: servers + observers }, (_, at) => at + 1)
  const fault = { type: 'slowHousekeeping', sids, delay, for: Math.ceil(duration) } as const
  return { ...schedule, faults: delay === 0 ? others : [{ at: 0, fault }, ...others] }
}

/** QUORUM-20, QUORUM-23: at least one voter has weight. */
function drawGroups(random: Random, servers: number): Keys {
  const sids = Array.from({ length: servers }, (_, at) => at + 1)
  const count = 1 + random.below(Math.min(3, servers))
  const weighty = random.pick(sids)
  return Object.fromEntries<string | number>([
    ...sids
      .slice(0, count)
      .map(
        (group) => [`group.${group}`, sids.filter((sid) => (sid - group) % count === 0).join(':')] as const,
      ),
    ...sids.map((sid) => [`weight.${sid}`, random.pick(sid === weighty ? [1, 3] : [0, 1, 1, 2])] as const),
  ])
}

export const refusesHandshakes = ({ settings = {} }: Schedule): boolean =>
  'leaderServes' in settings || 'connection_throttle_tokens' in settings

export const isOfGroups = (key: string): boolean => /^(group|weight)\.\d+$/.test(key)
