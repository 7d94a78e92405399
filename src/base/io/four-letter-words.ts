/** A client for ZooKeeper's four-letter admin commands, such as `srvr`. The host defaults to this machine. */
import { connect } from 'node:net'

/** The answer; empty if the server can't be reached. */
export function ask(port: number, word: string, host = '127.0.0.1', timeout = 1000): Promise<string> {
  return new Promise((resolve) => {
    let answer = ''
    const socket = connect({ port, host }, () => socket.write(word))
    socket.setTimeout(timeout, () => socket.destroy())
    socket.on('data', (bytes: Buffer) => (answer += bytes.toString()))
    socket.on('error', () => {})
    socket.on('close', () => resolve(answer))
  })
}

/** Whether a server's answer is the refusal of a word. */
export const isRefused = (answer: string): boolean => answer.includes('not in the whitelist')

export interface ServerStatus {
  /** `leader`, `follower`, ...; undefined while the server serves no clients. */
  readonly mode: string | undefined
  readonly zxid: bigint
  /** The server doesn't allow `srvr`. */
  readonly isRefused?: true
}

/** What `srvr` reports; undefined where the server does not answer. */
export async function statusOf(
  port: number,
  host?: string,
  timeout?: number,
): Promise<ServerStatus | undefined> {
  const answer = await ask(port, 'srvr', host, timeout)
  if (answer === '') return undefined
  if (isRefused(answer)) return { mode: undefined, zxid: 0n, isRefused: true }
  const zxid = BigInt(/^Zxid: (0x[0-9a-f]+)$/m.exec(answer)?.[1] ?? 0)
  return { mode: /^Mode: (\w+)$/m.exec(answer)?.[1], zxid }
}
