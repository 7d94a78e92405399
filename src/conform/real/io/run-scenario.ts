/** Replays a counterexample of the model checker (a "scenario") on real server processes, for `zoospec conform peer --real`. */
import { cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Server } from '../../../../spec/ensemble/ensemble-server.js'
import type { Counterexample } from '../../../check/model/counterexample.js'
import { InputError } from '../../../check/model/input-error.js'
import type { AnyModel } from '../../../check/model/space.js'
import { steeredModels } from '../../../simulate/on-servers/follow-counterexample.js'
import { type PathOutcome, followPath } from '../../../simulate/on-servers/follow-path.js'
import {
  type EnsembleWalk,
  postponed,
  type WalkedStep,
  walkPath,
  type EnvironmentAction,
} from '../../../simulate/on-servers/walked-path.js'
import { ModelWalk } from '../../../check/replay/model-walk.js'
import { ProxiedEnsemble } from '../../io/proxied-ensemble.js'
import { ScratchFolder } from '../../../base/io/scratch-folder.js'
import { epochOf } from '../../../core/tree/zxid.js'
import { waitUntil } from '../../suite/wait-until.js'
import { UnusableTarget } from '../../io/unusable-target.js'
import { superDigest } from '../../suite/target/configured.js'
import { installDisks, writesOf } from '../install-disks.js'
import type { SharedHistory } from '../shared-zxids.js'
import { RealServers } from '../real-servers.js'
import { chooseSids } from '../choose-sids.js'
import { settledElections } from '../settled-elections.js'
import { untilServing } from '../until-serving.js'
import { ScenarioWriters } from '../writers.js'

interface CaseRunOptions {
  /** The command that starts a server (see `ServerProcess`). */
  readonly launch: string
  /** Called with the number of each step. */
  readonly taken?: (count: number) => void
  /** A folder that gets a copy of each server's folder at the end. */
  readonly keep?: string | undefined
}

export interface ScenarioOutcome extends PathOutcome {
  /** The ids of the servers that the scenario calls 1, 2, ... */
  readonly sids: readonly number[]
  /** How much later the servers' epochs are than the scenario's. */
  readonly epochsAhead: number
  /** The servers that have exited by themselves, and those that the suite has restarted because they didn't serve. */
  readonly exited: readonly number[]
  readonly restarted: readonly number[]
}

/**
 * A leader notices the loss of its quorum once a tick, and timeouts are some ticks. If no step needs that, a tick is longer than any
 * scenario.
 */
function settingsFor(path: readonly WalkedStep[], isChanging: boolean): readonly string[] {
  // A change that can't be completed ends when its leader gives up (RECONFIGURATION-35).
  const givesUp =
    isChanging ||
    path.some(
      ({ action }) => action.kind === 'world' && (action.action as EnvironmentAction).do === 'give up',
    )
  return [
    ...(givesUp ? ['tickTime=10000', 'initLimit=20', 'syncLimit=20'] : longTicks),
    'maxSessionTimeout=3600000',
    'admin.enableServer=false',
    '4lw.commands.whitelist=*',
    ...(isChanging ? changingSettings : []),
  ]
}
const longTicks = ['tickTime=200000', 'initLimit=2', 'syncLimit=2']

const startTimeout = 30_000

const executedModels = [...steeredModels, 'reconfiguration']
const changingSettings = [
  'reconfigEnabled=true',
  'standaloneEnabled=false',
  `DigestAuthenticationProvider.superDigest=${superDigest}`,
]

/**
 * @param spec the spec with the scenario's mistake
 * @throws InputError for a scenario that servers can't be led along, UnusableTarget where the servers don't serve at all
 */
export async function runScenario(
  scenario: Counterexample,
  spec: AnyModel,
  { launch, taken, keep }: CaseRunOptions,
): Promise<ScenarioOutcome> {
  const { request } = scenario
  if (!executedModels.includes(request.model))
    throw new InputError(
      `--real plays scenarios of the models ${executedModels.join(', ')}; this one is of ${request.model}`,
    )
  const path = walkPath(scenario, new ModelWalk(spec) as unknown as EnsembleWalk)
  const [first] = path
  if (first === undefined) throw new InputError('the spec does not allow the first step of this scenario')
  const sids = chooseSids(path)
  const folder = new ScratchFolder('real')
  const isChanging = request.model === 'reconfiguration'
  const settings = settingsFor(path, isChanging)
  const { observers } = first.before.locals[0]!.peer.ensemble
  const ensemble = await ProxiedEnsemble.make({
    command: launch,
    folder: folder.path,
    settings,
    sids,
    observers: observers.length,
  })
  try {
    const writers = new ScenarioWriters()
    const past = await (isChanging ? startAtRest : writeHistory)(ensemble, writers, path)
    const servers = new RealServers(ensemble, writers, past, settledElections(path))
    if (!isChanging) await startAll(ensemble, first.before.locals)
    return {
      ...(await followPath(path, postponed(path), servers, taken)),
      sids,
      epochsAhead: past.epochsAhead,
      exited: ensemble.names.filter((name) => ensemble.server(name).exits > 0),
      restarted: [...ensemble.restarted],
    }
  } finally {
    await ensemble.close()
    if (keep !== undefined) keepFolders(folder.path, keep, sids)
    folder.remove()
  }
}

function keepFolders(from: string, to: string, sids: readonly number[]): void {
  for (const sid of sids) {
    const copy = join(to, `server-${sid}`)
    rmSync(copy, { recursive: true, force: true }) // of an earlier try
    cpSync(join(from, String(sid)), copy, { recursive: true })
  }
}

/** The scenario's first leader leads the first members, the other servers follow it without a vote, and its clients have sessions. */
async function startAtRest(
  ensemble: ProxiedEnsemble,
  writers: ScenarioWriters,
  path: readonly WalkedStep[],
): Promise<SharedHistory> {
  const { locals } = path[0]!.after
  const leader = locals.findIndex(({ life }) => life === 'leading') + 1
  if (leader === 0)
    throw new InputError('--real plays changes of members only from an ensemble that has a leader')
  const { ensemble: members, disk } = locals[leader - 1]!.peer
  for (const name of ensemble.names) ensemble.list(name, members)
  // The leader starts first, so that no other server is elected without it.
  await ensemble.start(leader, startTimeout)
  const wrong = (await untilServing(ensemble, members.participants)) ?? (await untilServing(ensemble))
  if (wrong !== undefined) throw new UnusableTarget(`the servers form no ensemble: ${wrong.found}`)
  for (let write = 1; write <= Math.max(1, path.at(-1)!.after.world.requests); write++)
    await writers.prepare(ensemble.server(leader).clientPort, write)
  return { epochsAhead: epochOf(await untilSame(ensemble)) - disk.acceptedEpoch, writes: [] }
}

/** Creates the servers' common history and the clients' sessions, and then kills all servers. */
async function writeHistory(
  ensemble: ProxiedEnsemble,
  writers: ScenarioWriters,
  path: readonly WalkedStep[],
): Promise<SharedHistory> {
  const wrong = await untilServing(ensemble)
  if (wrong !== undefined) throw new UnusableTarget(`the servers form no ensemble: ${wrong.found}`)
  const { before, action, after: begun } = path[0]!
  const { after } = path.at(-1)!
  const past = before.world.requests
  const { clientPort } = ensemble.server(1)
  for (let write = 1; write <= Math.max(1, after.world.requests); write++) {
    await writers.prepare(clientPort, write)
    if (write > past) continue
    await writers.write(clientPort, write)
    while (writers.stateOf(write) === 'pending') await sleep(10)
  }
  const zxid = await untilSame(ensemble)
  await ensemble.killAll()
  const epochsAhead = epochOf(zxid) - before.locals[0]!.peer.disk.acceptedEpoch
  // A scenario whose first step is `find` begins with disks that earlier epochs have left. Only then are files installed.
  if (action.kind !== 'world' || (action.action as EnvironmentAction).do !== 'find')
    return { epochsAhead, writes: past === 0 ? [] : [{ number: past, zxid }] }
  installDisks(
    ensemble,
    writers,
    begun.locals.map(({ peer }) => peer.disk),
    epochsAhead,
  )
  writers.markAcknowledged(begun.world.committed.map(({ request }) => request))
  return { epochsAhead, writes: writesOf(begun.world.proposed, epochsAhead) }
}

/** Waits until all servers have the same tree, and returns the last zxid. */
async function untilSame(ensemble: ProxiedEnsemble): Promise<bigint> {
  const sharedZxid = async () => {
    const statuses = await Promise.all(ensemble.names.map((name) => ensemble.status(name)))
    const [first, ...others] = statuses.map((word) => word?.zxid)
    return others.every((zxid) => zxid === first) ? first : undefined
  }
  const zxid = await waitUntil(sharedZxid, startTimeout, 50)
  if (zxid !== undefined) return zxid
  throw new UnusableTarget('the servers do not reach the same zxid')
}

/** The servers that run when the scenario begins. */
async function startAll(ensemble: ProxiedEnsemble, locals: readonly Server[]): Promise<void> {
  const names = ensemble.names.filter((name) => locals[name - 1]!.life !== 'down')
  const started = await Promise.all(names.map((name) => ensemble.start(name, startTimeout)))
  const failed = names.find((_, at) => started[at] === false)
  if (failed === undefined) return
  const { output } = ensemble.server(failed)
  throw new UnusableTarget(`server ${failed} does not start again${output === '' ? '' : `: ${output}`}`)
}
