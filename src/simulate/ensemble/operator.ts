/**
 * A simulated operator, who writes any list to a server's `zoo.cfg`, and follows the advice of a refusal. The exceptions of
 * RECONFIGURATION-56 are the only limits. The operator finds them on the disks, and never asks the server's decision.
 */
import { ConfigError } from '../../server/config/config-error.js'
import { readConfigText } from '../../server/config/dynamic-config.js'
import {
  type EnsembleConfig,
  hasSameServers,
  hasSameVotes,
  isFromReconfig,
  verifierOf,
  versionOf,
} from '../../server/config/ensemble-config.js'
import { isWildcard } from '../../server/ensemble/compare-lists.js'
import { machineOf } from './addresses.js'
import { parseLines } from './config-file.js'
import { chooseList, isChosen, readStored } from './data-folder.js'
import { editList, mapHosts, withOwnLine, withoutVersion } from './edit-list.js'
import type { ListEdit, OperatorFault } from './fault.js'
import type { ActiveMembers } from './oracle/active-members.js'
import type { ProofSteps } from './oracle/proof-steps.js'
import { Violation } from './oracle/violation.js'
import { type OriginalEnsemble, SecondEnsemble } from './second-ensemble.js'
import type { SimulatedMember } from './simulated-member.js'
import type { Story } from './story.js'

interface OperatedEnsemble extends OriginalEnsemble {
  readonly members: readonly SimulatedMember[]
  readonly active: ActiveMembers
  readonly proof: ProofSteps | undefined
  readonly story: Story
  hasAllWrites(member: SimulatedMember): boolean
}

export class Operator {
  /** How often each kind of edit, copy, refusal and override has occurred. */
  readonly counts: Record<string, number> = {}
  /** Only in runs with copies. */
  readonly second: SecondEnsemble | undefined
  /** The edit of each stopped server. It is written just before the start, when the facts that limit it are final. */
  private readonly planned = new Map<SimulatedMember, ListEdit>()
  /** The lists for which the operator would rather override than write another list. */
  private readonly insisted = new WeakSet<EnsembleConfig>()
  /** The lines of the refusal that has advised a list. A later reconfig outdates that advice. */
  private readonly advised = new WeakMap<EnsembleConfig, string>()
  private readonly chosen = new Map<SimulatedMember, EnsembleConfig>()
  /** The servers that are starting with a stored reconfig, and without an override. */
  private readonly hadReconfig = new Set<SimulatedMember>()

  constructor(private readonly ensemble: OperatedEnsemble) {
    if (ensemble.schedule.faults.some(({ fault }) => fault.type === 'copyData'))
      this.second = new SecondEnsemble(ensemble, (what) => this.count(what))
  }

  apply(fault: OperatorFault): void {
    if (fault.type === 'copyData') return this.second!.receive(fault)
    if (fault.type === 'overrideMembers') return this.overrideAll(parseLines(fault.voters, []))
    const member = this.ensemble.member(fault.sid)
    member.crash('kill')
    this.planned.set(member, fault)
    this.ensemble.queue.after(fault.for, () => member.startIfDown())
  }

  beforeStart(member: SimulatedMember): void {
    const { zooCfg } = member
    const edit = this.planned.get(member)
    this.planned.delete(member)
    this.hadReconfig.delete(member)
    // An override that no start has used yet would apply to any list.
    if (isChosen(member.disk)) return zooCfg.write(this.chosen.get(member)!)
    if (edit !== undefined) zooCfg.hasKey = edit.reconfigEnabled
    const stored = readStored(member.disk)
    if (!stored.some(isFromReconfig)) return this.keepMembers(member)
    this.hadReconfig.add(member)
    if (edit !== undefined) this.write(member, edit, stored[0]!)
    // RECONFIGURATION-52: a sole voter's list of only itself can override too, even with the key.
    const isStatic = (!zooCfg.hasKey || zooCfg.active.members.size === 1) && versionOf(zooCfg.active) === 0n
    if (isStatic && stored.every((list) => hasSameVotes(list, zooCfg.active)))
      this.forgetReconfigs(`server ${member.sid} may return to a static list`)
  }

  /** Only counts the outcome of a start. */
  started(member: SimulatedMember): void {
    if (!this.hadReconfig.delete(member)) return
    if (!readStored(member.disk).some(isFromReconfig)) this.count('return to a static list')
  }

  /** Whether a server has stopped with a refusal, whose advice the operator then follows. */
  followsAdvice(member: SimulatedMember, error: Error): boolean {
    if (error instanceof ConfigError) this.refused(member, error)
    return error instanceof ConfigError
  }

  /** Throws a {@link Violation} if the server had to start. */
  private refused(member: SimulatedMember, { message }: ConfigError): void {
    const { sid, zooCfg } = member
    const lines = /in [^=]* has (server\..*?)\. First compare/.exec(message)?.[1]
    if (
      lines === undefined ||
      zooCfg.isMaintained ||
      this.advised.get(zooCfg.active) === lines ||
      isChosen(member.disk)
    )
      throw new Violation(
        'RECONFIGURATION-52',
        `server ${sid} refuses a zoo.cfg that it has written or advised itself: ${message}`,
      )
    this.ensemble.story.add('operator', `server ${sid} refuses its zoo.cfg`)
    if (this.insisted.has(zooCfg.active) && this.isRight(member)) {
      this.count('refusal, then override')
      return this.override(member, zooCfg.active)
    }
    this.count('refusal, then the advised list')
    const found = readConfigText(lines.replaceAll(' ', '\n'), 'the refusal')
    zooCfg.write(withOwnLine(sid, found))
    zooCfg.hasKey ||= !found.members.has(sid)
    this.advised.set(zooCfg.active, lines)
  }

  /**
   * RECONFIGURATION-50: servers with static lists don't pass them on. So the operator gives the members to a server that has
   * missed a change, or that lists itself at a wrong address. That includes a sole voter which serves, but tells the others to
   * connect to its wildcard address.
   */
  updateStragglers(): void {
    const { members, active } = this.ensemble
    if (!active.hasStaticLists) return
    for (const member of members) {
      const { server, kept, zooCfg, disk } = member
      if (server?.isStarted !== true || this.isCurrent(member, kept.active)) continue
      if (server.core !== undefined && !advertisesWildcard(member)) continue
      // A later reconfig may still be committed.
      if (readStored(disk).some((list) => isFromReconfig(list) && versionOf(list) > active.lastReconfig))
        continue
      member.crash('kill')
      zooCfg.write(this.listFor(member))
      this.override(member, zooCfg.active)
      this.count('override of a server that lags')
      member.start()
    }
  }

  private get current(): EnsembleConfig {
    return this.ensemble.active.lists.at(-1)!
  }

  private listFor({ sid }: SimulatedMember): EnsembleConfig {
    return withoutVersion(withOwnLine(sid, this.current))
  }

  /** Whether a list has the ensemble's members, in any spelling. */
  private isCurrent({ sid }: SimulatedMember, list: EnsembleConfig): boolean {
    const machinesOf = (of: EnsembleConfig) => mapHosts(withOwnLine(sid, of), machineOf)
    return hasSameServers(machinesOf(list), machinesOf(this.current))
  }

  /** The first exception: a server without a stored reconfig believes `zoo.cfg`, so the operator writes only the right list. */
  private keepMembers(member: SimulatedMember): void {
    const { zooCfg } = member
    const isRegenerated = versionOf(zooCfg.active) === 0n && !zooCfg.isMaintained
    if (!zooCfg.isEdited && !(isRegenerated && this.ensemble.active.hasStaticLists)) return
    zooCfg.write(this.listFor(member))
    if (isFromReconfig(this.current)) this.forgetReconfigs(`server ${member.sid} gets a static list`)
  }

  private write(member: SimulatedMember, edit: ListEdit, active: EnsembleConfig): void {
    const { lists } = this.ensemble.active
    const list = editList(edit, lists)
    // The second exception: a server believes a newer dynamic file, and the addresses in the file of its active list.
    const isGenuine = lists.some((each) => each === list)
    const hasOwnAddresses =
      edit.spelling === 'same' && edit.list !== 'foreign' && edit.list !== 'partlyForeign'
    const isBelieved =
      versionOf(list) > versionOf(active) || (versionOf(list) === versionOf(active) && !hasOwnAddresses)
    const isDynamic = edit.file === 'dynamic' && versionOf(list) > 0n && (isGenuine || !isBelieved)
    member.zooCfg.write(isDynamic ? list : withoutVersion(list))
    if (edit.ifRefused === 'override' && !isDynamic) this.insisted.add(member.zooCfg.active)
    this.count(`list ${edit.list}`)
    this.count(`spelling ${edit.spelling}`)
    this.count(isDynamic ? 'dynamic file' : 'lines in zoo.cfg')
    this.count(edit.reconfigEnabled ? 'with reconfigEnabled' : 'without reconfigEnabled')
  }

  /** Whether `zoo.cfg` has the ensemble's members, and the server knows of no other voters. */
  private isRight(member: SimulatedMember): boolean {
    return (
      this.isCurrent(member, member.zooCfg.active) &&
      readStored(member.disk).every((list) => hasSameVotes(list, this.current))
    )
  }

  /**
   * RECONFIGURATION-53: other voters are safe if all servers stop at once, and each new voter has every committed write
   * and the latest epoch.
   */
  private overrideAll(list: EnsembleConfig): void {
    const { members, active } = this.ensemble
    const epochOf = ({ server }: SimulatedMember) => (server?.isStarted ? server.epochs.accepted : 0)
    const isLatest = (member: SimulatedMember) =>
      this.ensemble.hasAllWrites(member) && members.every((other) => epochOf(other) <= epochOf(member))
    const isReady = (member: SimulatedMember) =>
      member.server?.core !== undefined &&
      member.kept.pending === undefined &&
      member.fullFiles === undefined &&
      versionOf(member.kept.active) === versionOf(members[0]!.kept.active) &&
      (!verifierOf(list).isVoter(member.sid) || isLatest(member))
    if (!members.every(isReady)) return
    this.count('override of all servers')
    for (const member of members) member.crash('kill')
    const all = members.reduce((lines, { sid }) => withOwnLine(sid, lines), list)
    active.replace(all)
    for (const member of members) this.override(member, all)
    for (const member of members) member.start()
  }

  private override(member: SimulatedMember, list: EnsembleConfig): void {
    this.forgetReconfigs(`an operator overrides the members of server ${member.sid}`)
    this.chosen.set(member, list)
    chooseList(member.disk)
  }

  private forgetReconfigs(why: string): void {
    this.ensemble.active.hasStaticLists = true
    this.ensemble.proof?.exclude(why)
  }

  private count(what: string): void {
    this.counts[what] = (this.counts[what] ?? 0) + 1
  }
}

/** BROADCAST-101: the others adopt a list once its leader has given it a version. */
function advertisesWildcard({ sid, kept }: SimulatedMember): boolean {
  const own = kept.active.members.get(sid)
  return own !== undefined && isWildcard(own) && versionOf(kept.active) > 0n
}
