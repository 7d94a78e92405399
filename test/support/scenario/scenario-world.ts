/** The interface that a scenario runs on: the spec's service, or a real server behind sockets. */
import type { Command } from '../../../src/compare/scenario/scenario-command.js'
import type { ClientOutput, SessionNames } from './format-reply.js'

/** An output and its client. Outputs of one client are in order. */
export interface WorldOutput {
  /** Connections are numbered from 1, in the order of their creation. */
  readonly connection: number
  readonly client: string
  readonly seen: ClientOutput
}

export interface World {
  /** Sessions by the names of the clients that created them. */
  readonly names: SessionNames
  /** Performs the commands without waiting between them, then waits until all output has arrived. By connection, in order. */
  perform(commands: readonly Command[]): Promise<readonly WorldOutput[]>
  /** Ends the world. */
  end(): Promise<void>
}

/** Performs commands in order. The effects of one client's commands settle before another client acts, and at the end. */
export async function performInTurns(
  commands: readonly Command[],
  act: (command: Command) => Promise<void>,
  settle: () => Promise<void>,
): Promise<void> {
  let last: string | undefined
  for (const command of commands) {
    const client = 'client' in command ? command.client : undefined
    if (last !== undefined && client !== last) await settle()
    last = client
    await act(command)
  }
  await settle()
}
