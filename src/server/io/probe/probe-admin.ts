/** Asks a server for its mode by its admin server, zoospec's or Apache's. */
import type { ConnectionOptions } from 'node:tls'
import { reasonOf } from '../../../base/platform/connect-first.js'
import { createRequest, readText, sendRequest } from '../http.js'
import { type Finding, notServing, parseNotServing } from './finding.js'

/** @param commands the address of the commands: `http://127.0.0.1:8080/commands` @param timeout milliseconds */
export async function probeAdmin(
  commands: string,
  tls: ConnectionOptions,
  timeout: number,
): Promise<Finding> {
  let text: string
  try {
    text = await textAt(`${commands}/srvr`, tls, timeout)
  } catch (error) {
    return { kind: 'silent', reason: `no admin server answers at ${commands}: ${reasonOf(error)}` }
  }
  const mode = /"server_state"\s*:\s*"([^"]+)"/.exec(text)?.[1]
  const voters = /"voters"\s*:\s*"([^"]+)"/.exec(text)?.[1]
  if (mode !== undefined) return { kind: 'mode', mode, answer: text, voters }
  if (text.includes(notServing)) return parseNotServing(text)
  const found = JSON.stringify(text.slice(0, 60))
  return { kind: 'silent', reason: `${commands} is no admin server of ZooKeeper: it answers ${found}` }
}

/** The data directory of the server that an admin server belongs to; undefined if it doesn't tell. */
export async function dataDirBehind(
  commands: string,
  tls: ConnectionOptions,
  timeout: number,
): Promise<string | undefined> {
  try {
    const { data_dir: folder } = JSON.parse(await textAt(`${commands}/conf`, tls, timeout)) as {
      readonly data_dir?: unknown
    }
    return typeof folder === 'string' ? folder : undefined
  } catch {
    return undefined
  }
}

function textAt(url: string, tls: ConnectionOptions, timeout: number): Promise<string> {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(timeout)
    const request = createRequest(new URL(url), { ...tls, rejectUnauthorized: false, signal })
    request.on('error', (error) =>
      reject(signal.aborted ? new Error(`no answer within ${timeout / 1000} s`) : error),
    )
    sendRequest(request).then(readText).then(resolve, reject)
  })
}
