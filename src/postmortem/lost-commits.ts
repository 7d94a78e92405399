/** Writes that some files have and the history lacks, with the operator's act that has likely lost them. */
import { formatHex } from '../core/tree/zxid.js'
import type { Unshown } from './behind.js'
import type { Traces } from './causes.js'
import type { Discarded } from './discarded.js'
import type { Scanned } from './files/scan-server.js'
import { evidentAct, possibleActs, rolledBack, startFromDamage } from './operator-acts.js'
import type { Overwritten } from './overwritten.js'
import { formatRange } from './ranges.js'
import type { Cause } from './report.js'
import { doing, inOrder, named, namesOf } from './server-names.js'

const those = ({ servers }: Traces, names: readonly string[]) =>
  servers.filter(({ name }) => names.includes(name))
const othersOf = ({ servers }: Traces, names: readonly string[]) =>
  namesOf(servers).filter((name) => !names.includes(name))
const byOperator = { bugs: [], isLikely: false, needsChoice: true } as const

/** A server that rejoins is truncated, or gets a snapshot. */
function warningFor(holders: readonly Scanned[], epoch: number): Pick<Cause, 'warning'> {
  const waiting = namesOf(holders.filter(({ currentEpoch }) => currentEpoch < epoch))
  return waiting.length === 0
    ? {}
    : { warning: `Keep ${named(waiting)} away from the others: joining them erases what they lack.` }
}

/** PROOF-41: a later epoch has each committed write. Undefined if a bug is likelier than an operator. */
export function ofLostCommit(lost: Discarded, traces: Traces): Cause | undefined {
  const holders = those(traces, lost.servers)
  const others = those(traces, othersOf(traces, lost.servers))
  const act =
    evidentAct(holders, traces.servers) ??
    startFromDamage(lost.first, traces.holes) ??
    (lost.isOnQuorum ? undefined : possibleActs(holders, others, lost.first, traces.storedMembers))
  if (act === undefined) return undefined
  const sign = lost.sign === undefined ? '' : ` (${lost.sign})`
  return {
    trace: `epoch ${lost.epoch} began without ${formatRange(lost)}, which ${named(lost.servers)} had committed${sign}`,
    ...byOperator,
    rule: 'PROOF-41',
    servers: lost.servers,
    zxid: lost.first,
    act,
    ...warningFor(holders, lost.epoch),
  }
}

/** Proposals that too few servers have look the same as committed writes that the other servers have lost. */
export function ofUnproven(open: Discarded, traces: Traces): Cause {
  const holders = those(traces, open.servers)
  const others = othersOf(traces, open.servers)
  const act = evidentAct(holders, traces.servers)
  const guess =
    others.length > 0
      ? possibleActs(holders, those(traces, others), open.first, traces.storedMembers)
      : 'folders were changed'
  return {
    trace: `${traces.history.excludes(open.last) ? `epoch ${open.epoch}` : 'a later epoch'} began without ${formatRange(open)}, which ${doing(open.servers, 'has', 'have')}`,
    ...byOperator,
    rule: 'PROOF-41',
    servers: open.servers,
    zxid: open.first,
    doubt: `no client was told of that, unless ${act ?? guess}`,
    wanted: those(traces, others).every(({ log }) => log?.lines.some(({ kind }) => kind === 'start'))
      ? 'whether a folder was changed while its server was stopped'
      : 'whether a folder was changed; the other servers’ own logs at level INFO (--log) show if they ran throughout',
    ...warningFor(holders, open.epoch),
  }
}

/** PROOF-34: an epoch has one leader, and so a zxid one transaction. */
export function ofOverwritten({ conflict, former }: Overwritten, { servers }: Traces): Cause {
  const names = inOrder(namesOf(former))
  const others = namesOf(servers).filter((name) => !names.includes(name))
  return {
    trace: `another history has replaced that of ${named(names)}, which only older files have, from ${formatHex(conflict.zxid)} to ${formatHex(former[0]!.last)}`,
    ...byOperator,
    rule: 'PROOF-34',
    servers: names,
    zxid: conflict.zxid,
    act: evidentAct(former, servers, true) ?? rolledBack(others.length > 0 ? others : names),
    warning: 'Stop all purging: it deletes those older files.',
  }
}

export function ofUnconfirmed(traces: Traces): Cause[] {
  return traces.compared.flatMap(({ server, unconfirmed }): Cause[] => {
    if (unconfirmed === undefined) return []
    const act = evidentAct([server], traces.servers)
    return [
      {
        trace: `server ${server.name} is behind, and the others show no trace of its change of ${unconfirmed}`,
        ...byOperator,
        rule: 'PROOF-41',
        servers: [server.name],
        zxid: server.last,
        doubt: act ?? 'later writes may have undone it, and the logs that would tell are purged',
        ...warningFor([server], Infinity),
      },
    ]
  })
}

/** Older logs may end with writes that no other log has. */
export function ofUnshown(unshown: readonly Unshown[], traces: Traces): Cause[] {
  return unshown.map(({ server, path, pieces }) => {
    const zxid = pieces[0]!.first
    const act = evidentAct([server], traces.servers)
    // No later write can have undone it.
    const isCertain = act !== undefined && zxid > traces.history.head
    return {
      trace: `older logs of server ${server.name} have a change of ${path} (${formatHex(zxid)}), of which no tree shows a trace`,
      ...byOperator,
      rule: 'PROOF-41',
      servers: [server.name],
      zxid,
      ...(isCertain
        ? { act }
        : { doubt: act ?? 'it never committed, later writes undid it, or folders were changed' }),
    }
  })
}
