/** The view model of the site's animations: frames, servers, clients and messages as plain data, so the components import no machine. */
import type { RecipePicture } from '../../check/model/recipe-picture.js'

export type Role = 'down' | 'looking' | 'following' | 'observing' | 'leading'

/** A write as one server has it. */
export interface LogEntry {
  readonly write: string
  readonly isOnDisk: boolean
  /** Its clients can read it. */
  readonly isApplied: boolean
  /** The epoch of the leader that proposed it. */
  readonly epoch?: number
}

export interface ServerPicture {
  readonly name: string
  readonly role: Role
  /** The place of the server that it follows. */
  readonly leader: number | null
  /** The server that it votes for while it looks for a leader. */
  readonly vote: string | null
  /** The last epoch whose data is on its disk, and the one that it has promised there: it follows no leader of an earlier one. */
  readonly epoch: number
  readonly promised?: number
  /** Clients can use it. */
  readonly isServing: boolean
  /** It has no network, and its connections stay open. */
  readonly isSilent?: boolean
  /** A post-mortem has found a fault in its files. */
  readonly isDamaged?: boolean
  /** It hears nothing of its leader, or too few followers: from when until it gives up, in seconds from the start. */
  readonly countdown?: { readonly since: number; readonly until: number }
  readonly log: readonly LogEntry[]
  /** The servers by which it counts votes, where they can change: `1 2 3`. */
  readonly members?: string
  /** The state machine that it runs, and the path of its state there. */
  readonly machine: string
  readonly state: string
}

/** A server of which nothing more is known. */
export const plainServer = (name: string, role: Role, isServing = false): ServerPicture => ({
  name,
  role,
  isServing,
  leader: null,
  vote: null,
  epoch: 0,
  log: [],
  machine: '',
  state: '',
})

export interface Znode {
  readonly path: string
  readonly data: string
  /** Absent where versions don't matter. */
  readonly version?: number
  /** The client whose session it belongs to, if it is an ephemeral. */
  readonly owner: string | null
  /** Its ACL, `alice cdrwa, anyone r`; absent while anyone may do everything to every znode. */
  readonly acl?: string
}

export type ClientMood = 'idle' | 'waiting' | 'done' | 'failed'

export interface ClientPicture {
  readonly name: string
  /** The place of the server that it is connected to. */
  readonly server: number | null
  /** Its last request or reply. */
  readonly says: string
  readonly mood: ClientMood
  /** Paths that it watches. */
  readonly watches: readonly string[]
  /** The remaining share of its session's timeout, from 1 to 0; null without a session. */
  readonly sessionLeft: number | null
}

export interface Picture {
  readonly servers: readonly ServerPicture[]
  readonly clients: readonly ClientPicture[]
  /** Links between servers that are cut. */
  readonly cut: readonly (readonly [number, number])[]
  /** Writes that are committed, oldest first. */
  readonly committed: readonly string[]
  /** The writes that change the members; absent if there are none. */
  readonly reconfigs?: readonly string[]
  /** The znodes, in pictures of clients. */
  readonly tree?: readonly Znode[]
  /** Neither the writes nor the znodes are known. */
  readonly hidesData?: true
  /** Clients of a recipe side by side, instead of the other fields. */
  readonly recipe?: RecipePicture
}

/** A server or a client, by its place in the picture. */
export type Place = `${'server' | 'client'} ${number}`

/** The kind of a message, which has its own colour and shape. */
export type MessageKind = 'vote' | 'epoch' | 'sync' | 'write' | 'ack' | 'commit' | 'client' | 'notice'

const messageKinds: Readonly<Record<string, MessageKind>> = {
  ...Object.fromEntries(['PROPOSAL', 'INFORM', 'REQUEST'].map((type) => [type, 'write'])),
  ...Object.fromEntries(['COMMIT', 'COMMITANDACTIVATE', 'INFORMANDACTIVATE'].map((type) => [type, 'commit'])),
  ACK: 'ack',
}

/** @param type of a packet between a leader and a learner */
export const kindOfPacket = (type: string): MessageKind =>
  messageKinds[type] ?? (/INFO$|^ACKEPOCH|^NEWLEADER/.test(type) ? 'epoch' : 'sync')

export interface MessageContent {
  readonly meaning: string
  readonly fields: readonly (readonly [name: string, value: string])[]
}

export interface Flight {
  readonly id: number
  readonly from: Place
  readonly to: Place
  readonly label: string
  readonly kind: MessageKind
  /** Seconds from the start. */
  readonly sentAt: number
  /** Absent while it is in transit. */
  readonly endsAt?: number
  /** It never arrives. */
  readonly isLost?: boolean
  /** The user holds it back. */
  readonly isHeld?: boolean
  /** What it asks its receiver to do, and its fields. */
  readonly content?: MessageContent
}

/** Steps of one passage that follow each other share a caption: three servers write the same to disk. */
export interface Passage {
  readonly id: string
  /** The server that the caption names; null for a step that goes without saying. */
  readonly who: number | null
  /** What the caption adds: a reason, a number of votes. */
  readonly note?: string
}

/** A step, and the picture after it. */
export interface Frame {
  /** Seconds from the start. */
  readonly at: number
  /** Explains the step in one sentence. */
  readonly text: string
  readonly rules: readonly string[]
  readonly passage?: Passage
  /** The ids of the messages that the user holds back after this step. */
  readonly held?: readonly number[]
  /** The sentence names a fault. */
  readonly isFault?: boolean
  /** The server or client that takes the step. */
  readonly actor: Place | null
  readonly picture: Picture
}

export interface Animation {
  readonly frames: readonly Frame[]
  readonly flights: readonly Flight[]
}
