/** Vacuity check: lists the parts of a variant (a user's change of the spec) that a run never exercised, each with the reason. */
import type { CoverageSummary, TransitionCount } from './coverage.js'
import { formatTransition } from './format-transition.js'

/**
 * Only these machines are checked: their inputs are samples. The ensemble's have transitions for faults that a run may exclude.
 */
const clientFacing = ['acl', 'permission', 'service', 'session', 'tree', 'watcher', 'watches', 'watchLife']

/** The packets that real servers get in more states than the servers of our models. */
const unsentPackets = {
  PING: 'leaders ping only the learners that have got UPTODATE',
  REVALIDATE: 'no model sends REVALIDATE',
}

/** Whether a variant differs from the spec, and no part of it is untested. True without a variant. */
export const isExercised = (summary: CoverageSummary): boolean =>
  summary.exercised !== false && findUntested(summary).length === 0

/** A line for each untested part. */
export const findUntested = (summary: CoverageSummary): readonly string[] => [
  ...inRequests(summary),
  ...inMachines(summary),
  ...onUnsentPackets(summary),
]

/** Why runs with this coverage have not exercised a variant. */
export function explainUnexercised(summary: CoverageSummary): string {
  const [untested] = findUntested(summary)
  if (untested !== undefined) return untested
  const { transitions } = summary
  const differing = transitions.filter(({ differs }) => differs).map(({ machine }) => machine)
  const changed = transitions.filter(
    ({ change, machine }) => change !== undefined && !differing.includes(machine),
  )
  const untaken = changed.find(({ change, taken }) => change !== 'gone' && taken === 0)
  if (untaken !== undefined && changed.every(({ taken }) => taken === 0)) {
    const own = transitions.filter(({ machine }) => machine === untaken.machine)
    return `${formatTransition(untaken)}: ${explain(untaken, own)}`
  }
  const taken = changed.find((each) => each.taken > 0)
  if (taken !== undefined) return `${formatTransition(taken)} is taken, but always with the spec's result`
  return changed[0] === undefined
    ? "every step has the spec's result"
    : `${formatTransition(changed[0])} is removed, but no step needs it`
}

const inRequests = ({ succeeded = {} }: CoverageSummary): readonly string[] =>
  Object.keys(succeeded)
    .filter((op) => !succeeded[op])
    .map((op) => `${op}: none of its samples ever succeeds`)

function inMachines({ transitions, exercised }: CoverageSummary): readonly string[] {
  return clientFacing.flatMap((id) => {
    const own = transitions.filter(({ machine }) => machine === id)
    const untaken = own.filter(({ isOriginal, taken }) => isOriginal && taken === 0)
    if (untaken.length > 0) return untaken.map((each) => `${formatTransition(each)}: ${explain(each, own)}`)
    // The run counts as exercised if any machine behaved differently. That can hide a changed machine that never did.
    const isHidden = exercised === true && transitions.some(({ differs }) => differs)
    const isIdle = own.some(({ change }) => change !== undefined) && !own.some(({ differs }) => differs)
    return isHidden && isIdle ? [`${id}: no step of this machine differs from the spec`] : []
  })
}

/** The transitions on a packet that a variant changes or removes, in the machines that take packets. */
export function findChangesOn(event: string, { transitions }: CoverageSummary): readonly TransitionCount[] {
  const ofRoles = transitions.filter(({ machine }) => ['leader', 'follower', 'answers'].includes(machine))
  // A state that is renamed or split keeps its behaviour, although its transitions are gone and new.
  const isChanged = ({ change, isOriginal, machine, source }: TransitionCount): boolean =>
    change === 'gone'
      ? ofRoles.some((each) => each.machine === machine && each.source === source && each.change !== 'gone')
      : change === 'changed' || isOriginal === true
  return ofRoles.filter((each) => each.event === event && isChanged(each))
}

/** No bounds can reach these transitions, unless the variant sends the packet itself. */
export const onUnsentPackets = (summary: CoverageSummary): readonly string[] =>
  Object.entries(unsentPackets).flatMap(([event, reason]) => {
    const changed = findChangesOn(event, summary)
    const isTested = changed.some(({ taken, differs }) => taken > 0 || differs)
    return isTested ? [] : changed.map((each) => `${formatTransition(each)}: ${reason}`)
  })

function explain({ source, event, guard }: TransitionCount, all: readonly TransitionCount[]): string {
  const taken = all.filter((each) => each.taken > 0)
  const unguarded = all.filter((each) => each.event === event && each.guard === undefined)
  if (event !== '' && unguarded.length > 0 && !taken.some((each) => each.event === event))
    return `the model causes no ${event}`
  if (guard !== undefined) return `no request or value of the model makes ${guard} true in this state`
  return `the model never gets to this transition${source && ` in ${source}`}`
}
