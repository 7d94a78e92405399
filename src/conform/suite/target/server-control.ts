/**
 * Stops, starts and pauses a target's servers, for cases of crashes and pauses. Servers are numbered from 1, in the order of the target's
 * addresses.
 */
export interface ServerControl {
  /** Ends a server as a crash would. */
  kill(server: number): Promise<void>
  /** Starts the server on its existing data, without waiting until it serves. Rejects if it can't be started. */
  start(server: number): Promise<void>
  /** Pauses the whole server until `resume`. Absent if that is not possible. */
  readonly pause?: (server: number) => Promise<void>
  readonly resume?: (server: number) => Promise<void>
  /** Whether the server has ended unexpectedly, as far as that is known. */
  readonly hasEnded?: (server: number) => boolean
  /** Ends all servers and starts them without data. Absent if the data must be kept. */
  readonly renew?: () => Promise<void>
}

export type ServerAction = 'kill' | 'start' | 'pause' | 'resume'

export const serverActions: readonly ServerAction[] = ['kill', 'start', 'pause', 'resume']
