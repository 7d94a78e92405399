/** Tells people what a run waits for: processes that were not started or have ended, or the Redis server. */
import type { Mailboxes } from '../../cluster/cluster-messages.js'

/** Milliseconds between two polls, and polls until the same is told again. */
const [pollEvery, toldEvery] = [5000, 12]

/** @returns a function that ends it */
export function tellAbsent(
  mail: Pick<Mailboxes, 'absent'>,
  of: number,
  tell: (text: string) => void,
  interval = pollEvery,
): () => void {
  let told = ''
  let polls = 0
  const poll = async (): Promise<void> => {
    const absent = await mail.absent(of)
    const text = absent.join(', ')
    if (text === told && ++polls < toldEvery) return
    told = text
    polls = 0
    if (text === '') return
    const isPart = text.startsWith('part')
    tell(`waiting for ${text}${isPart ? ` of ${of}: start it with the same command and its --shard` : ''}`)
  }
  const timer = setInterval(() => void poll().catch(() => {}), interval)
  return () => clearInterval(timer)
}
