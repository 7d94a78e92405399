/** A scoreboard for trace validation: queues the spec's outputs by connection, matches the server's against them, and explains mismatches. */
import type { ConnectionId, ServiceOutput } from '../../../spec/service/service-events.js'
import { isSame, isSameOutput } from './compare-outputs.js'
import { type DifferingField, differingFields, formatFields } from './differing-fields.js'
import { formatHex } from '../../core/tree/zxid.js'
import { formatError, formatOutput } from './format-event.js'

/** An output of the spec that the trace must still contain. */
export interface ExpectedOutput {
  readonly output: ServiceOutput
  /** The number of the output's step. {@link unordered} decides which outputs of one step may have any order. */
  readonly step: number
  readonly unordered: boolean
  /** The rules that decided the step. */
  readonly rules: readonly string[]
}

/** The fault of an output, and the expected output. */
export interface Mismatch {
  readonly rule: string
  readonly why: string
  readonly due: readonly string[]
  /** The differing fields, if both outputs are of the same kind. */
  readonly fields?: readonly DifferingField[]
}

/** The expected outputs of each connection, in order. */
export class ExpectedOutputs {
  private readonly queues = new Map<ConnectionId, ExpectedOutput[]>()
  private steps = 0

  /** @param known completes an expected output with values that became known only after the spec produced it */
  constructor(private readonly known: (output: ServiceOutput) => ServiceOutput = (output) => output) {}

  first(connection: ConnectionId): ExpectedOutput | undefined {
    return this.queues.get(connection)?.[0]
  }

  /** The first expected output, with all values that are known. */
  next(connection: ConnectionId): ServiceOutput | undefined {
    const head = this.first(connection)
    return head && this.known(head.output)
  }

  /** Adds the outputs of one step. */
  add(outputs: readonly ServiceOutput[], rules: readonly string[], unordered: boolean): void {
    this.steps++
    for (const output of outputs) {
      const isUnordered = unordered && output.type === 'notification'
      this.queueOf(output.connection).push({ output, step: this.steps, unordered: isUnordered, rules })
    }
  }

  /** Removes an output if it is expected; false if it isn't. */
  remove(output: ServiceOutput): boolean {
    const queue = this.queueOf(output.connection)
    const [head] = queue
    // A session's end can have thousands of notifications in any order, so the cheap test of the path comes first.
    const path = notifiedPath(output)
    const at = queue.findIndex(
      (each) =>
        (each === head || (each.unordered && each.step === head?.step)) &&
        notifiedPath(each.output) === path &&
        isSameOutput(this.known(each.output), output),
    )
    if (at !== -1) queue.splice(at, 1)
    return at !== -1
  }

  /** All expected outputs of a connection, in order. */
  awaited(connection: ConnectionId): readonly ServiceOutput[] {
    return this.queueOf(connection).map(({ output }) => this.known(output))
  }

  /** The expected notifications about the path of this one; none for another output. */
  awaitedAbout(output: ServiceOutput): readonly ServiceOutput[] {
    const path = notifiedPath(output)
    if (path === undefined) return []
    return this.queueOf(output.connection)
      .filter((each) => notifiedPath(each.output) === path)
      .map((each) => this.known(each.output))
  }

  /** Whether an output is expected, now or later. */
  isAwaited(output: ServiceOutput): boolean {
    return this.awaited(output.connection).some((each) => isSameOutput(each, output))
  }

  /** The rules that require the connection's end, if it is expected. */
  rulesOfEnd(connection: ConnectionId): readonly string[] {
    return this.queueOf(connection).find(({ output }) => output.type === 'closed')?.rules ?? []
  }

  /** Clears a connection's expected outputs. */
  forget(connection: ConnectionId): void {
    this.queues.delete(connection)
  }

  clear(): void {
    this.queues.clear()
  }

  /** Explains an unexpected output. */
  mismatch(head: ExpectedOutput, output: ServiceOutput): Mismatch {
    const known = this.known(head.output)
    const due = [formatOutput(known)]
    if (head.output.type === output.type) {
      const fields = differingFields(output, known)
      return { ...difference(head, output, fields), due, fields }
    }
    if (output.type === 'notification') return { ...explainUnwatched(output), due }
    const rule = ruleOfExpected(head, this.queueOf(output.connection))
    return { rule, why: `${formatOutput(output)}: another output is due first`, due }
  }

  /** Explains a connection's early end; undefined if only its end was expected. */
  missingBeforeEnd(connection: ConnectionId, ending: string): Mismatch | undefined {
    const queue = this.queueOf(connection)
    const [head] = queue
    if (head === undefined || head.output.type === 'closed') return undefined
    return { rule: ruleOfExpected(head, queue), why: ending, due: [formatOutput(head.output)] }
  }

  /** The connections with expected outputs. */
  connections(): readonly ConnectionId[] {
    return [...this.queues.keys()]
  }

  private queueOf(connection: ConnectionId): ExpectedOutput[] {
    let queue = this.queues.get(connection)
    if (queue === undefined) this.queues.set(connection, (queue = []))
    return queue
  }
}

/** Explains a notification without a watch. */
export function explainUnwatched(output: ServiceOutput): { readonly rule: string; readonly why: string } {
  return {
    rule: 'SERVICE-47',
    why: `${formatOutput(output)}: this connection has no such watch`,
  }
}

/** The rule that requires the expected output now. For a late notification, the output after it decides which of three rules that is. */
function ruleOfExpected(head: ExpectedOutput, queue: readonly ExpectedOutput[]): string {
  if (head.output.type === 'reply') return 'SERVICE-12'
  if (head.output.type !== 'notification')
    return head.rules.includes('SESSION-52') ? 'SESSION-52' : 'SERVICE-10'
  if (head.rules.includes('SERVICE-43')) return 'SERVICE-43'
  // Whether the client's own write caused the notification, so that it must precede that write's reply.
  const isOwn = queue.some(({ step, output }) => step === head.step && output.type === 'reply')
  return isOwn ? 'SERVICE-42' : 'SERVICE-40'
}

/** How an output differs from the expected one, and the rule that decides it. */
function difference(
  head: ExpectedOutput,
  found: ServiceOutput,
  fields: readonly DifferingField[],
): { rule: string; why: string } {
  const due = head.output
  // Prefer a subsystem's specific rule, such as the tree's, to the service's general ones.
  const decided = head.rules.find((id) => !id.startsWith('SERVICE-')) ?? head.rules[0] ?? 'SERVICE-12'
  const wrong = (rule: string, what: string) => ({ rule, why: `${formatOutput(found)}: ${what}` })
  if (due.type === 'reply' && found.type === 'reply') {
    const { xid, err, zxid } = due.reply
    if (found.reply.xid !== xid)
      return wrong(
        head.rules.includes('SERVICE-32') ? 'SERVICE-32' : 'SERVICE-12',
        `the reply to xid ${xid} is due`,
      )
    if (found.reply.err !== err)
      return wrong(decided, `${formatError(found.reply.err)} instead of ${formatError(err)}`)
    if (found.reply.zxid !== zxid) return wrong('SERVICE-30', `the header's zxid is not ${formatHex(zxid)}`)
  }
  if (due.type === 'notification' && found.type === 'notification') {
    const isHeader = isSame(due.notification.event, found.notification.event)
    return wrong(isHeader ? 'SERVICE-46' : 'SERVICE-41', 'another notification is due')
  }
  return wrong(decided, formatFields(fields))
}

const notifiedPath = (output: ServiceOutput): string | undefined =>
  output.type === 'notification' ? output.notification.event.path : undefined
