/** Compares what the application was told with what its client sent and received. */
import { ErrorCode, type Reply, type Request } from '../../../../spec/vocabulary/index.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { type Answer, type Call, errorOf } from '../io/adapter.js'
import type { ClientStage } from '../client-stage.js'

/** A request, and its reply if that was not lost. */
interface Exchange {
  readonly request: Request
  readonly reply: Reply | undefined
}

/** A reply that the application was told. */
interface Shown {
  readonly isWrite: boolean
  readonly zxid: bigint
  /** When it was told, by `performance.now()`. */
  readonly at: number
}

/** Throws `DeviationError` if the client violates a rule. @param hasExpired whether the program has ended a session */
export function judgeHistory(stage: ClientStage, hasExpired: boolean): void {
  const exchanges = exchangesOf(stage)
  const shown: Shown[] = []
  let lastWrite = -1
  for (const [index, { call, at: calledAt }] of stage.adapter.calls.entries()) {
    const id = index + 1
    const [told, twice] = stage.adapter.told.filter((each) => each.type === 'answer' && each.id === id)
    if (told?.type !== 'answer' || call.op === 'close') continue
    if (twice) stage.deviates('CLIENT-65', `call ${id} is answered twice`, ['one outcome'])
    const isWrite = !('watch' in call)
    const own = exchanges.filter(({ request }) => isFor(call, request))
    const [sent, again] = isWrite ? own : []
    if (again) stage.deviates('CLIENT-33', `the write of call ${id} is sent again`, ['it is sent once'])
    if (sent) {
      if (exchanges.indexOf(sent) < lastWrite)
        stage.deviates('CLIENT-62', `the write of call ${id} overtakes an earlier one`, [
          'the order of the calls',
        ])
      lastWrite = exchanges.indexOf(sent)
    }
    const { answer, at } = told
    const zxids = own.flatMap(({ reply }) => (reply && isOutcome(answer, call, reply) ? [reply.zxid] : []))
    if (zxids.length === 0) {
      // A client that has ended with its session has errors of its own, for calls that it didn't send.
      const isEnded = hasExpired && sent === undefined
      if (answer.type === 'error' && (answer.error === ErrorCode.ConnectionLoss || isEnded)) continue
      const found = answer.type === 'error' ? errorOf(answer) : JSON.stringify(answer.result)
      const rule = isWrite ? 'CLIENT-33' : 'CLIENT-30'
      stage.deviates(rule, `call ${id} gets ${found}, which no server has answered`, [
        'its answer',
        'ConnectionLoss',
      ])
    }
    const seen = newest(shown.filter((each) => each.isWrite || each.at < calledAt))
    const zxid = zxids.find((each) => each >= seen)
    if (zxid !== undefined) shown.push({ isWrite, zxid, at })
    else stage.deviates('CLIENT-63', `call ${id} shows a state before ${formatHex(seen)}`, ['nothing older'])
  }
  judgeHandshakes(stage, shown, hasExpired)
}

function judgeHandshakes(stage: ClientStage, shown: readonly Shown[], hasExpired: boolean): void {
  for (const { message, connection, at } of stage.seen('connect')) {
    const before = shown.filter((each) => each.at < at)
    const { lastZxidSeen, sessionId } = message.request
    if (lastZxidSeen < newest(before))
      stage.deviates(
        'CLIENT-13',
        `connection ${connection.number} has lastZxidSeen ${formatHex(lastZxidSeen)}`,
        [`${formatHex(newest(before))}, which the application has seen`],
      )
    if (sessionId === 0n && before.length > 0 && !hasExpired)
      stage.deviates('CLIENT-16', `connection ${connection.number} asks for a new session`, [
        'the session that still exists',
      ])
  }
}

/** The calls whose watch was set, and has neither fired nor ended with its session. */
export function unfiredWatches({ adapter }: ClientStage): readonly number[] {
  return adapter.calls.flatMap(({ call, at }, index) => {
    if (!('watch' in call) || !call.watch || adapter.answerTo(index + 1)?.type !== 'result') return []
    const isOver = adapter.told.some(
      (each) =>
        each.at > at &&
        ((each.type === 'event' && each.path === call.path) ||
          (each.type === 'state' && each.state === 'Expired')),
    )
    return isOver ? [] : [index + 1]
  })
}

const newest = (shown: readonly Shown[]): bigint =>
  shown.reduce((most, { zxid }) => (zxid > most ? zxid : most), 0n)

function exchangesOf(stage: ClientStage): readonly Exchange[] {
  return stage.seen('request').flatMap(({ message: { xid, request }, connection }) => {
    const answered = stage.seen('reply', connection).find(({ message }) => message.reply.xid === xid)
    return request
      ? [{ request, reply: answered?.isLost === false ? answered.message.reply : undefined }]
      : []
  })
}

/** Whether a request can be the one for a call. A library can use `create2` for `create`, or `getData` for `exists`. */
function isFor(call: Exclude<Call, { readonly op: 'close' }>, request: Request): boolean {
  if (!('path' in request) || request.path !== call.path) return false
  if (!request.op.startsWith(call.op) && !(call.op === 'exists' && request.op === 'getData')) return false
  return !('data' in call) || ('data' in request && textOf(request.data) === call.data)
}

/** Whether an answer is what the reply means for the call. */
function isOutcome(answer: Answer, call: Call, { err, result }: Reply): boolean {
  const exists = err === ErrorCode.Ok
  if (call.op === 'exists' && (exists || err === ErrorCode.NoNode))
    return answer.type === 'result' && answer.result === exists
  if (answer.type === 'error') return answer.error === err
  if (result === undefined) return false
  if ('data' in result) return answer.result === textOf(result.data)
  if (!('children' in result)) return true
  return Array.isArray(answer.result) && answer.result.toSorted().join() === result.children.toSorted().join()
}

const textOf = (data: Uint8Array | null): string => Buffer.from(data ?? []).toString()
