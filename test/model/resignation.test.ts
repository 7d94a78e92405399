/** The member's machine beside the spec's `resignation`, in every pair of states that they can reach. */
// runner: computes
import test from 'ava'
import {
  type ResignationEvent,
  resignationMachine,
} from '../../spec/ensemble/resignation/resignation-machine.js'
import { compile } from '../../src/core/machine/compile.js'
import {
  type MemberContext,
  type MemberEvent,
  memberMachine,
} from '../../src/server/ensemble/member-machine.js'
import { follow } from './support/followed-machine.js'
import { TransitionCoverage } from './support/transition-coverage.js'

const member = compile(memberMachine)
const quorum = 2
const events: readonly ResignationEvent[] = [
  { type: 'ELECTED', isLeader: true },
  { type: 'ELECTED', isLeader: false },
  { type: 'DISK_TIMEOUT', ready: quorum - 1 },
  { type: 'DISK_TIMEOUT', ready: quorum },
  { type: 'INIT_TIMEOUT' },
  { type: 'LEFT' },
  { type: 'SETTLED' },
]

/** @returns the member's state, and what its actions have made the server do, in the spec's words */
function runMember(path: readonly ResignationEvent[]) {
  let [state, activity, isSilent] = [member.initial, '', false]
  for (const event of [{ type: 'STARTED' } as const, ...path]) {
    // The leader's role has this timer, and ends.
    if (event.type === 'INIT_TIMEOUT' && activity !== 'leading') continue
    const queue: MemberEvent[] = [{ type: event.type === 'INIT_TIMEOUT' ? 'LEFT' : event.type }]
    const server: Partial<MemberContext> = {
      isLeader: () => event.type === 'ELECTED' && event.isLeader,
      isReplaceable: () => event.type === 'DISK_TIMEOUT' && event.ready >= quorum,
      look: () => ([activity, isSilent] = ['looking', false]),
      lead: () => (activity = 'leading'),
      learn: () => (activity = 'following'),
      settle: () => (activity = 'settling'),
      abstain: () => (isSilent = true),
      resign: () => queue.push({ type: 'LEFT' }),
    }
    for (const each of queue) state = member.step(state, server as MemberContext, each)
  }
  return { state, activity, isSilent }
}

test('BROADCAST-87: a member resigns, abstains and looks again exactly when the spec does', (t) => {
  const coverage = new TransitionCoverage()
  const paths = new Map<string, readonly ResignationEvent[]>([['start', []]])
  for (const before of paths.values())
    for (const last of events) {
      const path = [...before, last]
      const spec = follow(resignationMachine, coverage, { quorum })
      for (const event of path) spec.send(event)
      const { state, ...found } = runMember(path)
      const isSilent = spec.state === 'abstaining'
      t.deepEqual(found, { activity: isSilent ? 'settling' : spec.state, isSilent }, JSON.stringify(path))
      const pair = `${spec.state} ${state}`
      if (!paths.has(pair)) paths.set(pair, path)
    }
  t.deepEqual(coverage.missed(resignationMachine), [])
})
