/** Sets up a local ensemble of server processes, for `zoospec ensemble` and the conformance suites: ports, `server.N` lines, folders. */
import { join } from 'node:path'
import { freePorts } from './free-ports.js'
import { ServerProcess, type ServerProcessOptions } from './server-process.js'

export interface Member {
  readonly sid: number
  readonly client: number
  readonly quorum: number
  readonly election: number
  readonly isObserver?: boolean
  /** 127.0.0.1 by default; another name for this machine. */
  readonly host?: string
}

/** Client, quorum and election port. */
export const portsPerMember = 3

/** Members 1, 2, ... on free ports. */
export async function freeMembers(size: number): Promise<readonly Member[]> {
  return membersOn(await freePorts(portsPerMember * size))
}

/** Members 1, 2, ... on the given ports, in their order. */
export function membersOn(ports: readonly number[]): readonly Member[] {
  return Array.from({ length: ports.length / portsPerMember }, (_, at) => {
    const [client, quorum, election] = ports.slice(portsPerMember * at)
    return { sid: at + 1, client: client!, quorum: quorum!, election: election! }
  })
}

/** A member's line of zoo.cfg. */
export const memberLine = ({
  sid,
  quorum,
  election,
  isObserver = false,
  host = '127.0.0.1',
}: Omit<Member, 'client'>): string =>
  `server.${sid}=${host}:${quorum}:${election}${isObserver ? ':observer' : ''}`

/** The ports that a member listens on. */
export const portsOfMember = ({ client, quorum, election }: Member): readonly number[] => [
  client,
  quorum,
  election,
]

/**
 * The options of one process for each member, with its folder in `folder`.
 * @param command as in {@link ServerProcess} @param settings additional lines of zoo.cfg
 */
export const ensembleOptions = (
  members: readonly Member[],
  command: string,
  folder: string,
  settings: readonly string[],
): readonly ServerProcessOptions[] =>
  members.map(({ sid, client }) => ({
    command,
    folder: join(folder, String(sid)),
    settings: ['clientPortAddress=127.0.0.1', ...settings, ...members.map(memberLine)],
    clientPort: client,
    sid,
  }))

/** Creates the processes of {@link ensembleOptions}, without starting them. */
export const ensembleProcesses = (...given: Parameters<typeof ensembleOptions>): readonly ServerProcess[] =>
  ensembleOptions(...given).map((options) => new ServerProcess(options))
