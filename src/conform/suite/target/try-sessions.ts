/** Smoke tests before the conformance cases: whether sessions can be resumed, and whether `closeSession` works. Each fault is then reported once. */
import { setTimeout as sleep } from 'node:timers/promises'
import { CreateMode, ErrorCode, openAcl } from '../../../../spec/vocabulary/index.js'
import { askWithin } from '../ask-within.js'
import type { Result } from '../result.js'
import { connect, disconnect } from '../suite-sessions.js'
import { withLimit } from '../with-limit.js'
import { failedProbe } from './failed-probe.js'
import { type Address, openTo } from './target.js'

/** How long a server that doesn't answer `closeSession` gets to close the connection, in milliseconds. */
export const closingTime = 1000

/** SESSION-61: whether `closeSession` deletes an ephemeral, with or without a reply. */
export async function executesClose(address: Address, root: string, replyTimeout: number): Promise<boolean> {
  const path = `${root}/closing`
  const owner = await connect(address, undefined, replyTimeout)
  const creation = {
    op: 'create',
    path,
    data: new Uint8Array(),
    acl: openAcl,
    flags: CreateMode.ephemeral,
  } as const
  const created = await askWithin(owner, creation, replyTimeout).finally(() => disconnect(owner))
  const other = await connect(address, undefined, replyTimeout)
  const again = await askWithin(other, creation, replyTimeout).finally(() => disconnect(other))
  return created.err === ErrorCode.Ok && again.err === ErrorCode.Ok
}

const noResumption = 'sessions cannot be resumed on a new connection'

/** SESSION-43: a failed case if the server resumes neither of two sessions. The cases report a rarer failure. */
export async function tryResumption(address: Address, replyTimeout: number): Promise<Result | undefined> {
  const answer =
    (await resume(address, replyTimeout, 0)) && (await resume(address, replyTimeout, closingTime))
  if (answer === undefined) return undefined
  const allowed = ['the same session (--without resumption skips the cases that need it)']
  const why = `a handshake for a live session gets ${answer}`
  const found = { rule: 'SESSION-43', code: 'not-resumed', why, allowed, cause: noResumption }
  return failedProbe(
    'a session can be resumed',
    'try-sessions',
    found,
    ['> a: connect', '> a: disconnect', '> a: connect session=a'],
    'resumption',
  )
}

/** Returns what the client gets instead of its session. @param delay milliseconds in which the server can notice the first connection's end */
async function resume(address: Address, replyTimeout: number, delay: number): Promise<string | undefined> {
  const first = await connect(address, undefined, replyTimeout)
  const { sessionId, passwd } = first
  first.destroy()
  await sleep(Math.min(delay, first.response!.timeOut / 4))
  const again = await openTo(address).catch(() => undefined)
  if (again === undefined) return undefined
  const response = await withLimit(
    again.greet({ sessionId, passwd }).catch(() => undefined),
    replyTimeout,
  )
  if (response === undefined || response.timeOut <= 0) {
    again.destroy()
    return response === undefined ? 'no answer' : 'a refusal'
  }
  await disconnect(again)
  return response.sessionId === sessionId ? undefined : 'a new session'
}
