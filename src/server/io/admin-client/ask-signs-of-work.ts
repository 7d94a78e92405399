/** Asks an admin server for a sign of life, beside a command that takes long or has failed. */
import { request as http } from 'node:http'
import { request as https } from 'node:https'
import { connect, type ConnectionOptions } from 'node:tls'
import { processing } from '../admin/signs-of-work.js'

export interface Probe {
  /** Why there is no answer; undefined if there is any. */
  readonly failure: Error | undefined
  /** Whether the server sends signs of work: then a silent connection is lost. */
  readonly showsWork: boolean
}

/** @param url a command that every server answers @param timeout in milliseconds */
export function probeAdmin(
  url: URL,
  tls: ConnectionOptions,
  timeout: number,
  signal?: AbortSignal,
): Promise<Probe> {
  return new Promise((resolve) => {
    const ask = url.protocol === 'https:' ? https : http
    const options = { ...tls, agent: false, headers: { prefer: processing }, ...(signal && { signal }) }
    const request = ask(url, options, (answer) => {
      clearTimeout(timer)
      answer.resume()
      resolve({ failure: undefined, showsWork: answer.headers['preference-applied'] === processing })
    })
    const timer = setTimeout(
      () => request.destroy(new Error(`no answer for ${Math.round(timeout / 1000)} s`)),
      timeout,
    )
    request.on('error', (failure) => {
      clearTimeout(timer)
      resolve({ failure, showsWork: false })
    })
    request.end()
  })
}

/** Whether a port that closes connections without an answer takes HTTPS only. It has got no request by HTTP then. */
export async function needsHttps(url: URL, timeout: number): Promise<boolean> {
  if (url.protocol === 'https:' || (await probeAdmin(url, {}, timeout)).failure === undefined) return false
  return new Promise((resolve) => {
    const host = url.hostname.replace(/^\[|\]$/g, '')
    // Nothing is sent: any certificate shows that it is TLS.
    const socket = connect({ host, port: Number(url.port || 80), rejectUnauthorized: false })
    const end = (result: boolean) => {
      socket.destroy()
      resolve(result)
    }
    socket.setTimeout(timeout, () => end(false))
    socket.on('secureConnect', () => end(true)).on('error', () => end(false))
  })
}
