/** The settings of simulated servers: which keys are drawn, and how a schedule records them. */
// runner: computes
import test from 'ava'
import { memberKeys, offeredKeys } from '../../src/server/config/config.js'
import { drawSchedule } from '../../src/simulate/ensemble/draw-schedule.js'
import { drawnKeys, withSettings } from '../../src/simulate/ensemble/draw-settings.js'
import type { Schedule } from '../../src/simulate/ensemble/fault.js'
import { Violation } from '../../src/simulate/ensemble/oracle/violation.js'
import { type RunResult, runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { readSchedule, ScheduleError, scheduleText } from '../../src/simulate/ensemble/schedule-file.js'
import { shrink } from '../../src/simulate/ensemble/shrink.js'
import type { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'

/** The keys that are not drawn, by reason. A name that ends in a dot stands for its family. */
// oxfmt-ignore
const excuses = {
  'a mode or a fault of the simulation varies it': 'tickTime initLimit syncLimit minSessionTimeout maxSessionTimeout maxClientCnxns jute.maxbuffer reconfigEnabled standaloneEnabled readonlymode.enabled localSessionsEnabled DigestAuthenticationProvider.superDigest',
  'it is another name of a drawn key': 'observer.syncEnabled leader.maxConcurrentSnapshots',
  'it gives up the durability that each run checks': 'forceSync',
  'the executable spec has exact counts, and a server may use older ones (TREE-92c)': 'enforceQuota',
  'the simulated clients need ephemerals, and the digest scheme with SHA1': 'localSessionsUpgradingEnabled DigestAuthenticationProvider.digestAlg DigestAuthenticationProvider.enabled',
  'it locks out clients that each run must serve': 'maxCnxns enforce.auth. authProvider. ensembleAuthName',
  'it concerns paths or sockets, which are simulated': 'dataDir clientPort clientPortAddress clientPortListenBacklog clientTcpKeepAlive quorumListenOnAllIPs electionPortBindRetry',
  'TLS is not simulated': 'ssl. secureClientPort secureClientPortAddress client.portUnification client.certReload netty.server.outstandingHandshake.limit X509AuthenticationProvider.superUser sslQuorum portUnification sslQuorumReloadCertFiles',
  'SASL is not simulated': 'quorum.auth. kerberos. superUser superUser. java.security.auth.login.config sasl.serverconfig sessionRequireClientSASLAuth requireClientAuthScheme allowSaslFailedClients SASLAuthenticationProvider.superPassword letAnySaslUserDoX security.auth_to_local',
  'it concerns only monitoring and the admin server': 'admin. metricsProvider. jvm.pause. 4lw.commands.whitelist fsync.warningthresholdms',
}

const size = { servers: 3, observers: 1, clients: 2, duration: 20_000 }
const drawn = Array.from({ length: 60 }, (_, seed) => withSettings(drawSchedule(seed, size)))

test('each key of the server is either drawn, or excused with a reason', (t) => {
  const keys = [...offeredKeys, ...memberKeys].map(({ key }) => key)
  const excused = Object.values(excuses).flatMap((names) => names.split(' '))
  const covers = (name: string, key: string) => (name.endsWith('.') ? key.startsWith(name) : key === name)
  const isDrawn = (key: string) => drawn.some(({ settings }) => key in settings!)
  t.deepEqual(
    keys.filter((key) => isDrawn(key) === excused.some((name) => covers(name, key))),
    [],
  )
  t.deepEqual(
    [...excused, ...drawnKeys.all].filter((name) => !keys.some((key) => covers(name, key))),
    [],
  )
})

test('a schedule records its settings', (t) => {
  for (const schedule of drawn) t.deepEqual(readSchedule(scheduleText(schedule)), schedule)
})

const crash = { type: 'crash', sid: 1, kind: 'kill', for: 100 } as const

test('a schedule with wrong settings is refused with their place', (t) => {
  const at = (fault: object) => [{ at: 1, fault }]
  for (const [more, message] of [
    [{ settings: { snapcount: 5 } }, /^"settings" has the key snapcount; expected snapCount, /],
    [{ settings: { snapCount: 'many' } }, /^"settings": snapCount is "many"; expected /],
    [{ settings: { snapCount: '5\nforceSync=no' } }, /expected a word or a number$/],
    [{ settings: { dataLogDir: '/other' } }, /expected \/log$/],
    [{ settings: { 'group.1': '1:2' } }, /server 3 is in no group/],
    [{ settings: { 'group.1': '1:2:3' }, faults: at({ type: 'loseConfig', sid: 1, for: 1 }) }, /with groups/],
    [{ memberSettings: {} }, /^memberSettings must be a list/],
    [{ memberSettings: [{}, { skipACL: 'yes' }] }, /^memberSettings\[1\] has the key skipACL/],
    [
      { faults: at({ ...crash, settings: { dataLogDir: '/log' } }) },
      /^faults\[0\]\.fault\.settings has the key/,
    ],
    [
      { faults: at({ type: 'fullDisk', sid: 1, files: 'some', for: 1 }) },
      /must be one of all, log, data, found/,
    ],
  ] as const)
    t.throws(() => readSchedule(JSON.stringify({ seed: 1, ...size, faults: [], ...more })), {
      instanceOf: ScheduleError,
      message,
    })
})

const method = 'snapshot.compression.method'
const mixed: Schedule = {
  ...size,
  seed: 1,
  duration: 2000,
  settings: { snapCount: 40, 'group.1': '1:2:3', 'weight.1': 2 },
  memberSettings: [{ [method]: 'gz' }, { dataLogDir: '/log' }],
  faults: [{ at: 1500, fault: { ...crash, settings: { [method]: 'snappy', preAllocSize: 1 } } }],
}

test('members differ in their settings, and a restart changes a key', async (t) => {
  let ensemble!: SimulatedEnsemble
  t.is((await runSchedule(mixed, { prepare: (own) => void (ensemble = own) })).violation, undefined)
  const [first, second] = ensemble.members.map(({ disk }) => [...disk.paths].join())
  t.regex(first!, /\.snappy/)
  t.regex(second!, /\/log\/version-2\/log\./)
  t.notRegex(second!, /\.snappy|\.gz/)
})

test('shrinking resets the settings that don’t matter', async (t) => {
  const run = async (schedule: Schedule) => {
    const isBroken = ['snappy', 'snapCount'].every((word) => scheduleText(schedule).includes(word))
    return {
      violation: isBroken ? new Violation('BROADCAST-58', 'later') : undefined,
      time: 2000,
    } as RunResult
  }
  t.deepEqual((await shrink(mixed, await run(mixed), 200, () => {}, run)).schedule, {
    ...mixed,
    settings: { snapCount: 40 },
    memberSettings: [{ [method]: 'gz' }, {}],
    faults: [{ at: 1500, fault: { ...crash, settings: { [method]: 'snappy' } } }],
  })
})
