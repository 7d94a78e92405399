/** Asks a server for its mode by its admin server, zoospec's or Apache's. */
import { text as readText } from 'node:stream/consumers'
import type { ConnectionOptions } from 'node:tls'
import { reasonOf } from '../../../base/platform/connect-first.js'
import { createRequest, sendRequest } from '../http.js'
import { type Finding, notServing, parseNotServing } from './finding.js'

/** @param commands the address of the commands: `http://127.0.0.1:8080/commands` @param timeout milliseconds */
export async function probeAdmin(
  commands: string,
  tls: ConnectionOptions,
  timeout: number,
): Promise<Finding> {
  let answer: Answer
  try {
    answer = await fetchAnswer(`${commands}/srvr`, tls, timeout)
  } catch (error) {
    return { kind: 'silent', reason: `no admin server answers at ${commands}: ${reasonOf(error)}` }
  }
  const { status, text } = answer
  const mode = /"server_state"\s*:\s*"([^"]+)"/.exec(text)?.[1]
  const voters = /"voters"\s*:\s*"([^"]+)"/.exec(text)?.[1]
  if (mode !== undefined) return { kind: 'mode', mode, answer: text, voters }
  if (text.includes(notServing)) return parseNotServing(text)
  if (status === 401 || status === 403)
    return {
      kind: 'silent',
      reason: `${commands} refuses the request (status ${status}): ${JSON.stringify(text.trim().slice(0, 200))}`,
    }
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
    const { data_dir: folder } = JSON.parse((await fetchAnswer(`${commands}/conf`, tls, timeout)).text) as {
      readonly data_dir?: unknown
    }
    return typeof folder === 'string' ? folder : undefined
  } catch {
    return undefined
  }
}

interface Answer {
  readonly status: number | undefined
  readonly text: string
}

function fetchAnswer(url: string, tls: ConnectionOptions, timeout: number): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(timeout)
    const request = createRequest(new URL(url), { ...tls, rejectUnauthorized: false, signal })
    request.on('error', (error) =>
      reject(signal.aborted ? new Error(`no answer within ${timeout / 1000} s`) : error),
    )
    sendRequest(request)
      .then(async (answer) => ({ status: answer.statusCode, text: await readText(answer) }))
      .then(resolve, reject)
  })
}
