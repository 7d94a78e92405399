/** The type of one server's state in the ensemble's model: its lifecycle phase (`life`), and its machine's variables (`peer`). */
import type { FollowerContext, FollowerEvent } from '../broadcast/follower-actions.js'
import type { LeaderContext, LeaderEvent } from '../broadcast/leader-context.js'
import type { Sid } from '../broadcast/zxid.js'
import type { AfterEvent } from '../notation/after-events.js'
import type { ServerContext, ServerEvent } from './server-machine.js'

/** A leader's PING to a learner is due. */
export interface PingDue {
  readonly type: 'PING_DUE'
  readonly to: Sid
}

export type Life = 'down' | 'looking' | 'following' | 'leading'

export type Server =
  | { readonly life: 'down'; readonly peer: ServerContext; readonly stuck: boolean }
  | { readonly life: 'looking'; readonly peer: ServerContext }
  | ({ readonly life: 'following'; readonly peer: FollowerContext } & RoleFields)
  | ({ readonly life: 'leading'; readonly peer: LeaderContext } & RoleFields)

interface RoleFields {
  /** The state of its role's machine. */
  readonly state: string
  /** Peers whose connections have ended although the role still uses them (ENSEMBLE-53). */
  readonly ended?: readonly Sid[]
}

/** The events of all three machines of a server, and of its timers. */
export type Event = ServerEvent | FollowerEvent | LeaderEvent | PingDue | AfterEvent
