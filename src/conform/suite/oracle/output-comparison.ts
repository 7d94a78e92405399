/** Compares the outputs of a case's clients with the spec's, in order. */
import { ErrorCode, Xid } from '../../../../spec/vocabulary/index.js'
import type { ServiceOutput } from '../../../../spec/service/service-events.js'
import { formatOutput } from '../../../compare/traces/format-event.js'
import type { CaseClient } from '../case-client.js'
import { DeviationError } from './deviation.js'
import { unexpectedOutput, missingOutput } from './validate-output.js'
import type { ParallelSpec } from './parallel-spec.js'

export class OutputComparison {
  /**
   * @param transcript gets a line for all that is heard
   * @param isEnsemble what one server has told, another may not know yet
   */
  constructor(
    private readonly spec: ParallelSpec,
    private readonly transcript: string[],
    private readonly isEnsemble: boolean,
  ) {}

  /**
   * Checks that the clients' outputs are exactly the spec's. If servers may lag behind, it waits only for those that have an expected
   * output, so that the others can still lag in the next step.
   */
  async compare(clients: readonly CaseClient[], mayBeBehind: boolean): Promise<void> {
    const { expected } = this.spec
    const newest = this.isEnsemble ? this.spec.zxid : 0n
    for (const each of clients) {
      if (each.isIgnored) {
        each.newOutputs() // of its old watches, or of its end
        continue
      }
      if (!this.spec.isOpen(each.id)) await each.end(expected.rulesOfEnd(each.id))
      else if (!mayBeBehind || expected.first(each.id) !== undefined) await each.receiveAll(newest)
      this.compareInOrder(each, each.newOutputs())
      const unsaid = missingOutput(this.spec, each)
      if (unsaid !== undefined) throw unsaid
      expected.forget(each.id)
    }
  }

  /** SERVICE-55: before a connection was lost, the client got the first of the expected outputs; the others are dropped. */
  compareBeforeCrash(each: CaseClient): void {
    this.compareInOrder(
      each,
      each.newOutputs().filter(({ type }) => type !== 'closed'),
    )
    this.spec.expected.forget(each.id)
  }

  /** Outputs are no longer compared, but still belong in the transcript. */
  transcribe(clients: readonly CaseClient[]): void {
    for (const each of clients)
      for (const output of each.isIgnored ? [] : each.newOutputs()) this.write(each, output)
  }

  private write({ name }: CaseClient, output: ServiceOutput): void {
    this.transcript.push(`< ${name}: ${formatOutput(output).replace(/^connection \d+: /, '')}`)
  }

  /** WIRE-31: replies that may overtake others are compared in order. */
  private compareInOrder(from: CaseClient, outputs: readonly ServiceOutput[]): void {
    const early: ServiceOutput[] = []
    const waiting = [...outputs]
    for (let output = waiting.shift(); output !== undefined; output = waiting.shift()) {
      const later = [...waiting]
      // The position of these requests between other clients' writes is unknown, so notifications may come before their replies.
      const at = later.findIndex((each) => mayOvertake(each) && this.isDue(each))
      if (output.type === 'notification' && at !== -1) {
        waiting.splice(at, 1)
        waiting.unshift(output)
        this.compareOne(from, later[at]!, waiting)
        continue
      }
      if (mayOvertake(output) && !this.isDue(output)) early.push(output)
      else this.compareOne(from, output, later)
      while (early.length > 0 && this.isDue(early[0]!)) this.compareOne(from, early.shift()!, later)
    }
    for (const output of early) this.compareOne(from, output, [])
  }

  private isDue(output: ServiceOutput): boolean {
    const head = this.spec.expected.first(output.connection)?.output
    return head?.type === 'reply' && output.type === 'reply' && head.reply.xid === output.reply.xid
  }

  /** @param later what it was told behind that */
  private compareOne(from: CaseClient, output: ServiceOutput, later: readonly ServiceOutput[]): void {
    const { expected, times } = this.spec
    this.write(from, output)
    const head = expected.first(from.id)
    if (head?.output.type === 'closed' && isRefusalBehindClosing(output)) return
    // SESSION-62: later writes may fire its watches until the connection is closed.
    const isClosing = head?.output.type === 'closed' && head.rules.includes('SERVICE-57')
    if (isClosing && output.type === 'notification' && isAfterClose(from, output.notification.zxid)) return
    const wrong = head && times.learn(head.output, output)
    if (wrong !== undefined)
      throw new DeviationError('SERVICE-22', 'wrong-times', wrong.why, [], 'the times in a Stat are wrong')
    if (!expected.remove(output)) throw unexpectedOutput(this.spec, from, output, head, later)
  }
}

/** SESSION-63: requests after a closeSession may be refused before the connection ends. */
const isRefusalBehindClosing = (output: ServiceOutput): boolean =>
  output.type === 'reply' && output.reply.err === ErrorCode.SessionExpired

/** WATCHER-92: a notification of 3.8 has no zxid. */
const isAfterClose = ({ client }: CaseClient, zxid: bigint): boolean =>
  zxid === -1n || client.heard('reply').some(({ op, reply }) => op === 'closeSession' && reply.zxid < zxid)

function mayOvertake(output: ServiceOutput): boolean {
  if (output.type !== 'reply') return false
  const { xid, err, result } = output.reply
  return xid === Xid.auth || result?.op === 'sasl' || err === ErrorCode.Unimplemented
}
