/** Programs from the graph of the spec's machine: a shortest path to each kind of state, and each event after it. */
import type { SnapshotFrom } from 'xstate'
import { getShortestPaths } from 'xstate/graph'
import { type ElectionMachine, electionMachine } from '../../../spec/election/election-machine.js'
import type { ElectionEvent } from '../../../spec/election/election-types.js'
import { serverOf } from '../../../spec/election/vote.js'
import { type Command, fresh, look, type Program, three, tick } from './commands.js'

/** The paths of a server of three voters and an observer, and each of them with one more event. */
export function findPaths(sid: number): { paths: readonly Program[]; steps: readonly Program[] } {
  const events = listEvents(sid)
  const found = getShortestPaths(electionMachine, {
    input: serverOf(sid, three),
    events: events as never,
    serializeState: kindOf,
  })
  // The first step of a path is xstate's own start.
  const paths = found.map(({ steps }) => steps.slice(1).map(({ event }) => toCommand(event)))
  const toProgram = (commands: readonly Command[]): Program => ({ ensemble: three, sid, commands })
  // The ticks show whether the event has moved a deadline.
  const after = (event: ElectionEvent) => [tick(100), toCommand(event), tick(100), tick(100)]
  return {
    paths: paths.map(toProgram),
    steps: paths.flatMap((path) => events.map((event) => toProgram([...path, ...after(event)]))),
  }
}

/** Rounds grow without end, so states count as one if they agree in what the guards mostly depend on. */
function kindOf({ value, context }: SnapshotFrom<ElectionMachine>): string {
  const knowsLeader = context.established.some(({ state }) => state === 'leading')
  return JSON.stringify([value, context.vote?.leader === 3, knowsLeader, context.own.origin])
}

function listEvents(sid: number): readonly ElectionEvent[] {
  const senders = [1, 3, 5].flatMap((from) => [3, sid === 2 ? 2 : 1].map((leader) => ({ from, leader })))
  const notifications = senders.flatMap(({ from, leader }) =>
    (['looking', from === leader ? 'leading' : 'following', 'observing'] as const).flatMap((state) =>
      [1, 0, 2].map((round): ElectionEvent => ({
        type: 'NOTIFICATION',
        from,
        state,
        vote: { leader, ...fresh },
        round,
      })),
    ),
  )
  return [
    { type: 'START', history: fresh },
    { type: 'START', history: { ...fresh, origin: 'empty' } },
    ...notifications,
    { type: 'NOTIFICATION', from: 1, state: 'looking', vote: { leader: 1, zxid: 0, peerEpoch: 1 }, round: 1 },
    { type: 'SETTLE' },
    { type: 'RESEND' },
    { type: 'LOOK', history: fresh },
    { type: 'ESTABLISHED', peerEpoch: 1 },
    { type: 'NAMED', leader: 3 },
    { type: 'RECONFIGURED', ensemble: three },
    { type: 'CRASH' },
  ]
}

function toCommand(event: ElectionEvent): Command {
  switch (event.type) {
    case 'START':
    case 'LOOK':
      return look(event.history)
    case 'SETTLE':
    case 'RESEND':
      return tick(60_000)
    case 'RECONFIGURED':
      return { ...event, type: 'RECONFIGURE' }
    default:
      return event
  }
}
