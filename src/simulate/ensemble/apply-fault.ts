/** Starts a fault, and ends it when its time is over. */
import type { EnsembleClient } from './ensemble-client.js'
import type { Fault, OverloadFault } from './fault.js'
import { setRate } from './machine-clock.js'
import { usualLatency } from './network.js'
import type { SimulatedEnsemble } from './simulated-ensemble.js'
import type { SimulatedMember } from './simulated-member.js'

/** A fault of one server's process, disk or clock. */
type MachineFault = Exclude<
  Extract<Fault, { readonly sid: number }>,
  { readonly type: 'isolate' } | OverloadFault
>

export function applyFault(ensemble: SimulatedEnsemble, fault: Fault): void {
  const { queue, network } = ensemble
  ensemble.reached.begin(fault.type)
  ensemble.story.add('fault', JSON.stringify(fault))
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
  if ('sid' in fault && fault.type !== 'isolate')
    return applyToMachine(ensemble.member(fault.sid), fault, later)
  switch (fault.type) {
    case 'powerLoss':
      for (const each of ensemble.members) each.crash(fault.kind)
      // One after the other: first a quorum that lacks the others' data.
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
      network.latency = { least: 1, most: fault.most }
      return later(() => (network.latency = usualLatency))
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
      member.isDiskFull = true
      return later(() => (member.isDiskFull = false))
    case 'setClock':
      member.clockError.ahead += fault.ahead
      return
    case 'clockRate':
      setRate(member.clockError, fault.rate, queue)
      return later(() => setRate(member.clockError, 1, queue))
  }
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

/** Ends all faults. */
export function healAll(ensemble: SimulatedEnsemble): void {
  const { network, members, clients } = ensemble
  for (const client of clients) client.endFaults()
  network.healAll()
  network.latency = usualLatency
  for (const member of members) {
    member.diskFactor = 1
    member.isDiskFull = false
    setRate(member.clockError, 1, ensemble.queue)
    member.disarm()
    member.startIfDown()
  }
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

function cutFor({ network, queue }: SimulatedEnsemble, ways: readonly Way[], time: number): void {
  for (const [from, to] of ways) network.cut(from, to)
  queue.after(time, () => {
    for (const [from, to] of ways) network.heal(from, to)
  })
}
