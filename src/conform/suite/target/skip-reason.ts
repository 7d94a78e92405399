/** Decides for `open-target.ts` whether a case must be skipped, because the server under test lacks a feature or setting that it needs. */
import { type Case, hasCommand, needsZnode, serverActionsOf, serversOf } from '../case.js'
import { mayHarm, notOffered, notReached, type Skip, writesOutside } from '../skip.js'
import { allowsHarm, outsideFeatures, type TargetOptions } from '../run/options.js'
import { configuredFor } from './case-settings.js'
import { unconfigured } from './configured.js'
import { featuresOf } from './features-of.js'
import type { Target } from './target.js'

/** Undefined if the case can run. The initial probe of the target has found which features are `missing` or `faulty`. */
export function findSkipReason(each: Case, target: Target, options: TargetOptions): Skip | undefined {
  const { addresses, missing, faulty } = target
  const needed = [...featuresOf(each), ...(needsZnode(each) ? (['create'] as const) : [])]
  const lacking = needed.filter((feature) => missing.has(feature))
  const servers = serversOf(each)
  if (lacking.length > 0) return notOffered(lacking)
  // If the only fault of `closeSession` is its missing reply (`closesSilently`), cases that don't need that reply still run.
  const needsReply =
    target.closesSilently !== true || each.steps.length === 0 || each.rules.includes('SESSION-62')
  const fault = needed.find((feature) => faulty.has(feature) && (feature !== 'closeSession' || needsReply))
  if (fault !== undefined) return notReached(faulty.get(fault)!, fault)
  if (servers > addresses.length)
    return needs(
      `an ensemble of ${servers} servers is needed`,
      `name all servers, or use --launch with --servers ${servers}`,
    )
  // This rule's cases crash two servers, which leaves five or more with a quorum.
  if (each.rules.includes('SESSION-72') && addresses.length > 4)
    return needs('two crashes have to force an election', 'use an ensemble of 3 servers')
  const lack = unconfigured(each, target.settings, configuredFor(each, options))
  if (lack !== undefined) return lack
  const { control } = options
  if (each.destructive !== undefined && !allowsHarm(options)) return mayHarm
  if (outsideFeatures.some((feature) => needed.includes(feature)) && !allowsHarm(options))
    return writesOutside
  // The remaining checks concern cases that stop or pause servers. `control` has the user's means to do so.
  const actions = serverActionsOf(each)
  const needsManyConnections =
    each.combination !== undefined && (actions.length > 0 || each.combination.number === 'many sessions')
  if (needsManyConnections && (target.connections < Infinity || options.configured?.maxClientCnxns))
    return needs('the server has to accept any number of connections', 'set maxClientCnxns=0')
  if (actions.length === 0) return undefined
  if (control === undefined)
    return needs('the server has to be stopped', 'use --launch, or --exec-kill and --exec-start')
  const needsConfig =
    each.kind === 'files' ||
    (each.kind === 'crashes' && each.crashes.settings !== undefined) ||
    hasCommand(each, 'snapshotting', 'beginningLog')
  if (needsConfig && control.configure === undefined)
    return needs('the suite has to configure the server', 'use --launch with {config}')
  if (each.kind === 'files' && (addresses.length > 1 || control.dataFolderOf === undefined))
    return needs('only a single server can be given files', 'use --launch without --servers')
  if (hasCommand(each, 'snapshotting', 'beginningLog') && control.dataFolderOf === undefined)
    return needs("the suite has to see the server's files", 'use --launch with {config}')
  if (!actions.includes('pause')) return undefined
  if (addresses.length > 1 && servers === 1) return needs('the case pauses a single server')
  return control.pause === undefined
    ? needs('the server has to be paused', 'use --exec-pause and --exec-resume')
    : undefined
}

const needs = (text: string, remedy?: string): Skip => ({ kind: 'setup', text, ...(remedy && { remedy }) })
