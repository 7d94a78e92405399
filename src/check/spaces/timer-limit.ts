/**
 * Keeps a model with timers finite. A timer may fire again and again, so its packets, and the responses to them, could fill the
 * channels without end. It therefore waits until they have arrived. That only leaves out schedules, and never invents one.
 */

/** The messages of a connection's channel, as values that are identical if the messages are equal. */
type ReadChannel<Message> = (from: number, to: number) => readonly Message[]

/** Whether a timer's step must wait, because one of its packets is in flight on that link, or some channel has a packet twice. */
export function isHeldBack<Message>(
  process: number,
  sends: readonly { readonly to: number; readonly message: Message }[],
  processes: number,
  read: ReadChannel<Message>,
): boolean {
  if (sends.length === 0) return false
  if (
    sends.some(
      ({ to, message }) => read(process, to).includes(message) || read(to, process).includes(message),
    )
  )
    return true
  for (let from = 0; from < processes; from++)
    for (let to = 0; to < processes; to++) if (hasRepetition(read(from, to))) return true
  return false
}

const hasRepetition = (messages: readonly unknown[]): boolean =>
  messages.some((message, at) => messages.indexOf(message) < at)
