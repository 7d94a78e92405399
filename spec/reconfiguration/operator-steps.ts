/** Executes an operator's procedure (stop, wipe, start with another member list) as steps of `operated-network.ts` (RECONFIGURATION-50). */
import type { Members } from '../broadcast/broadcast-types.js'
import type { OwnView } from './own-elections.js'
import type { Sid } from '../broadcast/zxid.js'
import type { Event } from '../ensemble/ensemble-server.js'
import { type PossibleSteps, none, viewOf, type World, type WorldStep } from '../ensemble/ensemble-world.js'
import type { OperatorStep, Procedure } from './procedure.js'

/** The ensemble, and how far the operator is. */
export interface OperatedWorld extends World {
  /** The number of steps that are done. */
  readonly done: number
  /** Servers that the operator has stopped, and hasn't started again. */
  readonly stopped: readonly Sid[]
}

export type OperatedEvent =
  | Event
  /** A server starts with another list. */
  | { readonly type: 'START_WITH'; readonly list: Members }
  /** An operator changes the files of a stopped server, in the step with this number. */
  | { readonly type: 'OPERATE'; readonly act: FileAct; readonly step: number }

export type FileAct = 'wipe' | 'delete logs' | 'restore' | 'override'

export type OperatedStep = Omit<WorldStep, 'action' | 'world' | 'events'> & {
  readonly action: WorldStep['action'] | { readonly do: 'operate'; readonly step: number }
  readonly world: OperatedWorld
  readonly events: readonly { readonly process: number; readonly event: OperatedEvent }[]
}

export const operatorSteps =
  ({ steps }: Procedure): PossibleSteps<OperatedWorld, OwnView, OperatedStep> =>
  (world, views) => {
    const next = steps[world.done]
    return next === undefined || !isPossible(next, views) ? [] : [take(next, world, views)]
  }

function isPossible(step: OperatorStep, all: readonly OwnView[]): boolean {
  if (step.do !== 'wait') return true
  const views = step.servers.map((sid) => viewOf(all, sid))
  if (!views.every(({ isServing }) => isServing)) return false
  switch (step.until) {
    case 'serve':
      return true
    case 'follow':
      return views.every(({ life }) => life === 'following')
    case 'have a leader':
      return views.some(({ life }) => life === 'leading')
    case 'have a write':
      return views.every(({ served, isBehind }) => served > 0 && !isBehind)
    case 'have the same zxid':
      // Under one leader, equal numbers of applied writes (`served`) imply equal zxids.
      return new Set(views.map(({ served }) => served)).size === 1
  }
}

function take(step: OperatorStep, world: OperatedWorld, views: readonly OwnView[]): OperatedStep {
  const { done, stopped } = world
  const { servers, text } = step
  const all = {
    ...none,
    action: { do: 'operate', step: done + 1 } as const,
    world: { ...world, done: done + 1 },
    text: `operator: ${text}`,
    rules: ['RECONFIGURATION-50'],
  }
  const each = (event: OperatedEvent, sids = servers) => sids.map((sid) => ({ process: sid - 1, event }))
  const started = { ...all.world, stopped: stopped.filter((sid) => !servers.includes(sid)) }
  switch (step.do) {
    case 'wait':
      return all
    case 'expect':
      return { ...all, world: started, text, rules: ['RECONFIGURATION-51'] }
    case 'wipe':
    case 'delete logs':
    case 'restore':
    case 'override': {
      // An operator who restores all servers wants the later writes to be gone.
      const committed = step.do === 'restore' && servers.length === views.length ? [] : world.committed
      const events = each({ type: 'OPERATE', act: step.do, step: done + 1 })
      return { ...all, world: { ...all.world, committed }, events }
    }
    case 'start':
      return { ...all, world: started, events: each({ type: 'START_WITH', list: step.list }) }
    case 'stop': {
      // One may have crashed before.
      const running = servers.filter((sid) => viewOf(views, sid).life !== 'down')
      return {
        ...all,
        world: { ...all.world, stopped: [...stopped, ...servers].sort((a, b) => a - b) },
        events: each({ type: 'CRASH' }, running),
        crashed: running.map((sid) => sid - 1),
      }
    }
  }
}
