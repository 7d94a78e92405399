/** The delays of messages, disk writes and timers by which `ensemble-animation.ts` schedules an animation. The spec is untimed, so any delays are valid. */
import type { WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import type { NetworkAction } from '../../../check/model/network.js'
import { type EnsembleState, partsOf } from './ensemble-picture.js'

export type EnsembleAction = NetworkAction<{ readonly type: string; readonly fuzzy?: readonly unknown[] }>

/** A message's transit time. All durations are seconds at normal playback speed. */
const travel = 1.1
const durations: Readonly<Record<string, number>> = {
  WRITE: 0.7,
  LOG: 0.7,
  SYNCHRONIZED: 0.4,
  RESEND: 5,
  'give up': 4,
  elect: 2,
  join: 2,
}

/** SETTLE ends a server's election. The leader's comes first, so that it leads before its followers connect. */
const settling = { leader: 1.3, follower: 2 }

/** Seconds from when a step becomes possible until it happens by itself; null for steps that only a user causes. */
export function durationOf(action: EnsembleAction, { locals }: EnsembleState): number | null {
  switch (action.kind) {
    case 'deliver':
      return travel
    case 'lose':
      return null
    case 'local':
      if (action.event.type === 'SETTLE') {
        const leader = partsOf(locals[action.process]!).election?.vote?.leader
        return leader === action.process + 1 ? settling.leader : settling.follower
      }
      // A fuzzy snapshot, which includes concurrent writes, is the rarer case and never happens by itself.
      return (action.event.fuzzy?.length ?? 0) > 0 ? null : (durations[action.event.type] ?? null)
    case 'world':
      return durations[(action.action as WorldAction).do] ?? null
  }
}
