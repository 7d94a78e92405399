/** The simulation's fault injector: applies one fault of a schedule to servers, network or clients, and schedules its repair. */
import { isOfGroups } from './draw-settings.js'
import type { EnsembleClient } from './ensemble-client.js'
import {
  type Fault,
  isLivenessFault,
  isOperatorFault,
  type LivenessFault,
  type OperatorFault,
  type OverloadFault,
} from './fault.js'
import { setRate } from './machine-clock.js'
import { usualLatency } from './network.js'
import { DurableData } from './oracle/durable-data.js'
import type { SimulatedEnsemble } from './simulated-ensemble.js'
import type { SimulatedMember } from './simulated-member.js'

/** A fault of one server's process, disk or clock. */
type MachineFault = Exclude<
  Extract<Fault, { readonly sid: number }>,
  { readonly type: 'isolate' } | LivenessFault | OperatorFault | OverloadFault
>

export function applyFault(ensemble: SimulatedEnsemble, fault: Fault): void {
  const { queue, network } = ensemble
  ensemble.faults.add(fault)
  ensemble.reached.begin(fault.type)
  ensemble.story.add('fault', JSON.stringify(fault))
  // For the coverage, a fault without a duration counts as active for a second.
  queue.after('for' in fault ? fault.for : 1000, () => ensemble.reached.end(fault.type))
  const client = 'client' in fault ? ensemble.clients[fault.client] : undefined
  const later = (action: () => void) => queue.after('for' in fault ? fault.for : 0, action)
  if (
    fault.type === 'rudeClients' ||
    fault.type === 'slowLearner' ||
    fault.type === 'stopLearner' ||
    fault.type === 'pauseLeader'
  )
    return applyOverload(ensemble, fault)
  if (isLivenessFault(fault)) return applyLiveness(ensemble, fault, later)
  if (isOperatorFault(fault)) return ensemble.operator!.apply(fault)
  if (fault.type === 'wipe' && !survivesWipe(ensemble, fault.sid)) return
  if ('sid' in fault && fault.type !== 'isolate')
    return applyToMachine(ensemble.member(fault.sid), fault, later)
  switch (fault.type) {
    case 'powerLoss':
      for (const each of ensemble.members) each.crash(fault.kind)
      // The servers restart at random times, so the first quorum may lack data that only the others have.
      for (const each of ensemble.members)
        queue.after(fault.for * each.options.random.part(), () => each.startIfDown())
      return
    case 'cut':
      return cutFor(ensemble, [[ensemble.host(fault.from), ensemble.host(fault.to)]], fault.for)
    case 'isolate':
      return cutFor(ensemble, pairs(ensemble, [fault.sid]), fault.for)
    case 'split':
      return cutFor(ensemble, pairs(ensemble, fault.side), fault.for)
    case 'reset':
      return network.reset(ensemble.host(fault.a), ensemble.host(fault.b), 'any')
    case 'slowNetwork':
      network.latency = { min: 1, max: fault.most }
      return later(() => (network.latency = usualLatency))
    case 'slowLink':
    case 'slowClient':
      return slowDown(ensemble, fault)
    case 'reconfigure':
      return ensemble.administrator?.reconfigure(fault)
    case 'loseClient':
      return ensemble.replaceClient(fault.client)
    case 'endClient':
      return ensemble.replaceClient(fault.client, (ended) => ended.end())
    case 'pauseClient':
      return client?.pause(fault.for)
    case 'isolateClient':
      return cutFor(ensemble, linksOf(ensemble, client), fault.for)
    case 'resetClient':
      if (client !== undefined)
        for (const { host } of ensemble.members) network.reset(client.name, host, 'any')
  }
}

/** @param later runs an action when the fault's time is over */
function applyToMachine(
  member: SimulatedMember,
  fault: MachineFault,
  later: (action: () => void) => void,
): void {
  const { queue } = member.options.network
  const startLater = () => later(() => member.startIfDown())
  switch (fault.type) {
    case 'crash':
      member.crash(fault.kind)
      member.editSettings(fault.settings)
      return startLater()
    case 'crashAtDisk':
      return member.crashAtDisk(fault.operation, startLater)
    case 'wipe':
      member.wipe()
      return startLater()
    case 'slowDisk':
      member.diskFactor = fault.factor
      return later(() => (member.diskFactor = 1))
    case 'fullDisk':
      member.fullFiles = fault.files ?? 'all'
      return later(() => (member.fullFiles = undefined))
    case 'loseConfig':
      member.crash('kill')
      member.zooCfg.regenerate()
      return startLater()
    case 'readOnlyConfig':
      member.zooCfg.isReadOnly = true
      return later(() => (member.zooCfg.isReadOnly = false))
    case 'unwritableLists':
      member.unwritableLists = fault.lists
      return later(() => (member.unwritableLists = undefined))
    case 'disableReconfig':
      member.disableReconfig(true)
      return later(() => member.disableReconfig(false))
    case 'setClock':
      member.clockError.ahead += fault.ahead
      return
    case 'clockRate':
      setRate(member.clockError, fault.rate, queue)
      return later(() => setRate(member.clockError, 1, queue))
  }
}

/** ELECTION-22: an ensemble survives the loss of a voter's disk if all other voters have data, and are a quorum. */
function survivesWipe({ members, schedule }: SimulatedEnsemble, sid: number): boolean {
  const { servers, settings = {} } = schedule
  if (sid > servers) return true
  const others = members.slice(0, servers).toSpliced(sid - 1, 1)
  const hasData = ({ disk }: SimulatedMember) => new DurableData().epoch(disk, 'currentEpoch') > 0
  return servers >= 3 && !Object.keys(settings).some(isOfGroups) && others.every(hasData)
}

function applyOverload(ensemble: SimulatedEnsemble, fault: OverloadFault): void {
  const { members, network, overload, queue, schedule } = ensemble
  const leader = members.find(({ server }) => server?.mode === 'leading')
  if (fault.type === 'pauseLeader') return leader?.pause(fault.for)
  const member = ensemble.member(fault.sid)
  switch (fault.type) {
    case 'rudeClients':
      for (let count = 0; count < fault.count; count++)
        overload!.addClient(fault.kind, member, queue.now + fault.for)
      return
    case 'slowLearner':
      if (member !== leader) network.slowHosts.add(member.host)
      return queue.after(fault.for, () => network.slowHosts.delete(member.host))
    case 'stopLearner': {
      const others = members
        .slice(0, schedule.servers)
        .filter((each) => each !== member && each.server?.core !== undefined)
      if (member === leader || 2 * others.length <= schedule.servers) return
      member.crash('kill')
      return queue.after(fault.for, () => member.startIfDown())
    }
  }
}

function applyLiveness(
  ensemble: SimulatedEnsemble,
  fault: LivenessFault,
  later: (action: () => void) => void,
): void {
  const { network, liveness, queue } = ensemble
  switch (fault.type) {
    case 'hungDisk':
      ensemble.member(fault.sid).hungFiles = fault.files
      return later(() => ensemble.member(fault.sid).resumeDisk())
    case 'thinLink':
      for (const [from, to] of pairs(ensemble, [fault.sid])) {
        if (fault.direction === (from === ensemble.host(fault.sid) ? 'in' : 'out')) continue
        network.setRate(from, to, fault.rate)
        later(() => network.setRate(from, to, Infinity))
      }
      return
    case 'dropConnections':
      for (const sid of fault.sids) network.drop(ensemble.host(sid), fault.idle)
      return
    case 'failLookups':
      for (const sid of fault.sids) {
        network.names!.failing.set(ensemble.host(sid), fault.delay)
        later(() => network.names!.failing.delete(ensemble.host(sid)))
      }
      return
    case 'slowHousekeeping':
      for (const sid of fault.sids) {
        ensemble.member(sid).housekeeping.delay = fault.delay
        later(() => (ensemble.member(sid).housekeeping.delay = 0))
      }
      return
    case 'probeClients':
      for (let count = 0; count < fault.count; count++)
        liveness!.addProbe(fault.kind, ensemble.member(fault.sid), queue.now + fault.for)
      return
    case 'restartXids':
      return liveness!.addRestartingClient(queue.now + fault.for)
  }
}

/** Ends the faults of some servers, and those of the links between them. */
export function healQuorum(ensemble: SimulatedEnsemble, sids: readonly number[]): void {
  const { network } = ensemble
  const members = sids.map((sid) => ensemble.member(sid))
  network.latency = usualLatency
  network.names?.heal()
  ensemble.faults.heal(sids)
  for (const { host: from } of members) {
    network.slowHosts.delete(from)
    for (const { host: to } of members) {
      network.heal(from, to)
      network.setRate(from, to, Infinity)
    }
  }
  members.forEach(healMachine)
}

/** Ends all faults. */
export function healAll(ensemble: SimulatedEnsemble): void {
  const { network, members, clients } = ensemble
  for (const client of clients) client.endFaults()
  network.healAll()
  ensemble.faults.heal()
  network.latency = usualLatency
  members.forEach(healMachine)
}

function healMachine(member: SimulatedMember): void {
  member.diskFactor = 1
  member.fullFiles = undefined
  setRate(member.clockError, 1, member.options.network.queue)
  member.disarm()
  member.resumeDisk()
  member.zooCfg.isReadOnly = false
  member.unwritableLists = undefined
  member.disableReconfig(false)
  member.startIfDown()
}

type Way = readonly [from: string, to: string]

/** Both ways between the servers of a side and all others. */
function pairs(ensemble: SimulatedEnsemble, side: readonly number[]): readonly Way[] {
  const all = ensemble.members.map(({ sid }) => Number(sid))
  const others = all.filter((sid) => !side.includes(sid))
  return side.flatMap((sid) => others.flatMap((other) => both(ensemble.host(sid), ensemble.host(other))))
}

function linksOf({ members }: SimulatedEnsemble, client: EnsembleClient | undefined): readonly Way[] {
  return client === undefined ? [] : members.flatMap(({ host }) => both(client.name, host))
}

function both(a: string, b: string): readonly Way[] {
  return [
    [a, b],
    [b, a],
  ]
}

function slowDown(
  ensemble: SimulatedEnsemble,
  fault: Extract<Fault, { type: 'slowLink' | 'slowClient' }>,
): void {
  const { network, queue, schedule, clients } = ensemble
  const until = Math.min(queue.now + fault.for, schedule.duration)
  if (fault.type === 'slowLink')
    return network.setLag(ensemble.host(fault.from), ensemble.host(fault.to), fault.most, until)
  const client = clients[fault.client]
  for (const [from, to] of linksOf(ensemble, client))
    if (fault.direction !== (from === client?.name ? 'in' : 'out'))
      network.setLag(from, to, fault.most, until)
}

function cutFor({ network, queue }: SimulatedEnsemble, ways: readonly Way[], time: number): void {
  for (const [from, to] of ways) network.cut(from, to)
  queue.after(time, () => {
    for (const [from, to] of ways) network.heal(from, to)
  })
}
