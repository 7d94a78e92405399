/** The test oracle's main check, for `run-steps.ts` and `run-crashes.ts`: compares each client's replies and notifications with the spec's, in order. */
import { ErrorCode, Xid } from '../../../../spec/vocabulary/index.js'
import type { Asked, ServiceOutput } from '../../../../spec/service/service-events.js'
import { isSameOutput } from '../../../compare/traces/compare-outputs.js'
import { formatOutput } from '../../../compare/traces/format-event.js'
import { formatRequest } from '../../../compare/traces/format-request.js'
import type { CaseClient } from '../case-client.js'
import { sleepAtLeast, waitUntil } from '../wait-until.js'
import { Cversions } from './cversions.js'
import { DeviationError } from './deviation.js'
import { explainLateness, isSameEvent, unexpectedOutput, missingOutput } from './validate-output.js'
import type { ParallelSpec } from './parallel-spec.js'
import { blamePart, findWrongReply } from './first-deviation.js'
import { findWrongDetails } from './wrong-details.js'
import { wrongTimes } from './unknown-times.js'
import type { Measurements } from '../target/behaviours.js'
import type { Turn } from '../run/supervisor.js'

/** How long the suite waits for an overdue notification, in milliseconds. Otherwise chance would decide whether it is late or lost. */
export const maxNotificationDelay = 2000

export class OutputComparison {
  /** The outputs that are in the transcript. */
  private readonly written = new WeakSet<ServiceOutput>()
  private readonly cversions = new Cversions()

  /**
   * @param transcript gets a line for each received message
   * @param receiveAll waits for each client's messages
   */
  constructor(
    private readonly spec: ParallelSpec,
    private readonly transcript: string[],
    private readonly receiveAll: (each: CaseClient) => Promise<void>,
    private readonly measured?: Measurements,
  ) {}

  /**
   * Checks that the clients' outputs are exactly the spec's. If servers may lag behind, it waits only for those that have an expected
   * output, so that the others can still lag in the next step.
   */
  async compare(clients: readonly CaseClient[], mayBeBehind: boolean): Promise<void> {
    const { expected } = this.spec
    for (const each of clients) {
      if (each.isIgnored) {
        each.newOutputs() // discards what a connection gets after its client has left it
        continue
      }
      if (!this.spec.isOpen(each.id)) await this.awaitEnd(each)
      else if (!mayBeBehind || expected.first(each.id) !== undefined) await this.receiveAll(each)
      // A server that closes before its reply to `closeSession` can drop the messages before that reply too.
      if (this.spec.silentlyClosed.has(each.id)) this.compareBeforeCrash(each)
      else {
        const outputs = each.newOutputs()
        this.compareInOrder(each, outputs, await this.awaitOverdue(each, outputs, clients))
      }
      const unsaid = missingOutput(this.spec, each)
      if (unsaid !== undefined) throw unsaid
      expected.forget(each.id)
    }
  }

  /** A server that sends notifications late also sends a surplus one late, which must not go unseen. Returns whether it has waited. */
  async awaitSurplus(turn: Turn | undefined): Promise<boolean> {
    const delay = this.measured?.notificationDelay ?? 0
    if (delay === 0) return false
    turn?.leave()
    await sleepAtLeast(Math.min(2 * delay + 50, maxNotificationDelay))
    return true
  }

  /** Waits for the notifications that are due and not among the outputs. Returns what has arrived meanwhile. */
  private async awaitOverdue(
    from: CaseClient,
    outputs: readonly ServiceOutput[],
    clients: readonly CaseClient[],
  ): Promise<readonly ServiceOutput[]> {
    const lacking = countNotifications(this.spec.expected.awaited(from.id)) - countNotifications(outputs)
    const overdue: ServiceOutput[] = []
    // After a wrong reply, the change may never have happened.
    if (lacking <= 0 || findWrongReply(this.spec, clients) !== undefined) return overdue
    const haveArrived = async () => {
      overdue.push(...from.newOutputs())
      return countNotifications(overdue) >= lacking || from.client.isClosed || undefined
    }
    const began = performance.now()
    await waitUntil(haveArrived, maxNotificationDelay, 5)
    if (this.measured !== undefined && countNotifications(overdue) >= lacking)
      this.measured.notificationDelay = Math.max(this.measured.notificationDelay, performance.now() - began)
    return overdue
  }

  /** SERVICE-55: before a connection was lost, the client got the first of the expected outputs; the others are dropped. */
  compareBeforeCrash(each: CaseClient): void {
    this.compareInOrder(
      each,
      each.newOutputs().filter(({ type }) => type !== 'closed'),
    )
    this.spec.expected.forget(each.id)
  }

  /** Outputs are no longer compared, but still belong in the transcript. It ends with the unanswered request, if there is one. */
  transcribe(clients: readonly CaseClient[]): void {
    for (const each of clients)
      for (const output of each.isIgnored ? [] : each.newOutputs()) this.write(each, output)
    const { name, unanswered } = clients.find((each) => each.unanswered !== undefined) ?? {}
    if (unanswered === undefined || unanswered.op === 'malformed') return
    const isLast = `${this.transcript.at(-1)} `.startsWith(`> ${name}: ${unanswered.op} `)
    if (!isLast) this.transcript.push('< no reply to:', `> ${name}: ${formatRequest(unanswered)}`)
  }

  private write({ name }: CaseClient, output: ServiceOutput): void {
    if (this.written.has(output)) return
    this.written.add(output)
    this.transcript.push(`< ${name}: ${formatOutput(output).replace(/^connection \d+: /, '')}`)
  }

  /**
   * WIRE-31: replies to auth, SASL and unknown requests may overtake others. They wait in `early` until the spec expects them.
   * @param overdue the outputs that have come after the reply to the suite's own request
   */
  private compareInOrder(
    from: CaseClient,
    outputs: readonly ServiceOutput[],
    overdue: readonly ServiceOutput[] = [],
  ): void {
    const early: ServiceOutput[] = []
    const waiting = [...outputs, ...overdue]
    const late = new Set(overdue)
    const hasOvertaking = outputs.some(mayOvertake)
    let previous: ServiceOutput | undefined
    for (let output = waiting.shift(); output !== undefined; output = waiting.shift()) {
      // The position of these requests between other clients' writes is unknown, so notifications may come before their replies.
      const at = hasOvertaking ? waiting.findIndex((each) => mayOvertake(each) && this.isDue(each)) : -1
      if (output.type === 'notification' && at !== -1) {
        const [reply] = waiting.splice(at, 1)
        waiting.unshift(output)
        this.compareOne(from, reply!)
        continue
      }
      if (mayOvertake(output) && !this.isDue(output)) early.push(output)
      else if (!this.acceptRepetition(from, output, previous)) {
        this.acceptOvertaken(from, output, waiting)
        if (late.has(output) && this.isNextNotification(output)) this.noteLateness(from, output, undefined)
        this.compareOne(from, output)
      }
      while (early.length > 0 && this.isDue(early[0]!)) this.compareOne(from, early.shift()!)
      previous = output
    }
    for (const output of early) this.compareOne(from, output)
  }

  /** Compares the notifications that were due before this output, and removes them from the client's `later` outputs. */
  private acceptOvertaken(from: CaseClient, output: ServiceOutput, later: ServiceOutput[]): void {
    const { expected } = this.spec
    while (expected.first(from.id)?.output.type === 'notification' && !this.isNextNotification(output)) {
      const isAwaited =
        output.type === 'reply' || expected.awaitedAbout(output).some((each) => isSameEvent(output, each))
      const at = isAwaited ? later.findIndex((each) => this.isNextNotification(each)) : -1
      if (at === -1) return
      const [overtaken] = later.splice(at, 1)
      this.write(from, output)
      this.noteLateness(from, overtaken!, output)
      this.compareOne(from, overtaken!)
    }
  }

  /** SERVICE-45: the notifications of a session's end may come in any order. */
  private isNextNotification(output: ServiceOutput): boolean {
    const { expected } = this.spec
    const head = expected.first(output.connection)
    if (head?.unordered !== true) return isSameEvent(output, head?.output)
    return expected.awaitedAbout(output).some((each) => isSameEvent(output, each))
  }

  /** A late notification changes nothing on the server, so the case continues. */
  private noteLateness(from: CaseClient, late: ServiceOutput, overtaker: ServiceOutput | undefined): void {
    this.write(from, late)
    this.spec.details.note(...explainLateness(this.spec, from, overtaker))
  }

  /** WATCHER-35b: it is a detail if a client that has set several watches is notified of one event again. */
  private acceptRepetition(
    from: CaseClient,
    output: ServiceOutput,
    previous: ServiceOutput | undefined,
  ): boolean {
    const { expected, details } = this.spec
    if (output.type !== 'notification' || previous === undefined || !isSameOutput(output, previous))
      return false
    const head = expected.first(from.id)
    if (
      head?.output.type === 'closed' ||
      expected.awaitedAbout(output).some((each) => isSameEvent(output, each))
    )
      return false
    if ([...from.requests.values()].reduce((sum, each) => sum + countWatches(each), 0) < 2) return false
    this.write(from, output)
    const { rule, code, message, allowed } = unexpectedOutput(this.spec, from, output, head)
    details.note(
      new DeviationError(rule, code, message, allowed, 'a client with several watches gets one event twice'),
    )
    return true
  }

  /** Whether an output is the reply that the spec expects next. */
  private isDue(output: ServiceOutput): boolean {
    const head = this.spec.expected.first(output.connection)?.output
    return head?.type === 'reply' && output.type === 'reply' && head.reply.xid === output.reply.xid
  }

  private compareOne(from: CaseClient, output: ServiceOutput): void {
    const { expected, times } = this.spec
    this.write(from, output)
    const head = expected.first(from.id)
    if (head?.output.type === 'closed' && isRefusalBehindClosing(output)) return
    // SESSION-62: later writes may fire its watches until the connection is closed.
    const isClosing = head?.output.type === 'closed' && head.rules.includes('SERVICE-57')
    if (isClosing && output.type === 'notification' && isAfterClose(from, output.notification.zxid)) return
    const wrong = head && times.learn(head.output, output)
    if (wrong !== undefined) this.spec.details.note(wrongTimes(wrong.why))
    if (!expected.remove(output) && !this.acceptDetails(from, output))
      throw unexpectedOutput(this.spec, from, output, head)
    if (output.type !== 'reply' || head?.output.type !== 'reply') return
    const stall = this.cversions.findStall(
      from.requests.get(output.reply.xid),
      output.reply,
      head.output.reply,
    )
    if (stall !== undefined) this.spec.details.noteStall(stall)
  }

  /**
   * Accepts an output whose wrong fields are only "details", which can't affect later requests. They are reported, and the case
   * continues.
   */
  private acceptDetails(from: CaseClient, output: ServiceOutput): boolean {
    const { spec } = this
    const head = spec.expected.first(from.id)
    if (head === undefined) return false
    const awaited = spec.expected.awaitedAbout(output)
    // SERVICE-45: some notifications have no order.
    const due = awaited.find((each) => isSameEvent(output, each)) ?? spec.expected.next(from.id)!
    const fields = findWrongDetails(spec, output, due)
    if (fields === undefined || !spec.expected.remove(due)) return false
    for (const field of fields) {
      const error = unexpectedOutput(spec, from, output, { ...head, output: due }, field)
      const precise = nameNegativeTimeout(error) ?? blamePart(spec, head.output, field, error)
      if (precise === undefined) spec.details.note(error)
      else spec.details.note(precise, error)
    }
    return true
  }

  /** A connection that stays open after `closeSession` is a detail: the client closes it. */
  private async awaitEnd(each: CaseClient): Promise<void> {
    await each.end(this.spec.expected.rulesOfEnd(each.id)).catch(async (error: DeviationError) => {
      // If the connection should have closed for another reason, the session's state may differ from the spec's.
      if (error.rule !== 'SERVICE-57') throw error
      this.spec.details.note(error)
      each.client.destroy()
      await each.client.closed
    })
  }
}

/** Clients take a negative timeout for a refusal. Its waiver must not accept a positive one, which is no detail. */
const nameNegativeTimeout = ({ rule, code, message, allowed }: DeviationError): DeviationError | undefined =>
  code.startsWith('wrong-field refused timeOut')
    ? new DeviationError(
        rule,
        'wrong-field refused negative-timeOut',
        message,
        allowed,
        'the refusal has a negative timeOut',
      )
    : undefined

/** SESSION-63: requests after a closeSession may be refused before the connection ends. */
const isRefusalBehindClosing = (output: ServiceOutput): boolean =>
  output.type === 'reply' && output.reply.err === ErrorCode.SessionExpired

/** WATCHER-92: a notification of 3.8 has no zxid. */
const isAfterClose = ({ client }: CaseClient, zxid: bigint): boolean =>
  zxid === -1n || client.heard('reply').some(({ op, reply }) => op === 'closeSession' && reply.zxid < zxid)

const countNotifications = (outputs: readonly ServiceOutput[]): number =>
  outputs.filter(({ type }) => type === 'notification').length

function countWatches(request: Asked): number {
  if ('dataWatches' in request) return Object.values(request).filter(Array.isArray).flat().length
  return Number(request.op === 'addWatch' || ('watch' in request && request.watch))
}

function mayOvertake(output: ServiceOutput): boolean {
  if (output.type !== 'reply') return false
  const { xid, err, result } = output.reply
  return xid === Xid.auth || result?.op === 'sasl' || err === ErrorCode.Unimplemented
}
