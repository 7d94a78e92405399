/** Records the packets between the server under test and scripted members, one line each, for the report of a failed peer case. */
import type { Notification } from '../../core/wire/peer/notification.js'
import { formatHex } from '../../core/tree/zxid.js'

export class Transcript {
  readonly lines: string[] = []

  /** Records a packet of a scripted member. */
  sent(member: number | string, text: string): void {
    this.lines.push(`> ${member}: ${text}`)
  }

  /** Records a packet of the server under test. */
  received(member: number | string, text: string): void {
    this.lines.push(`< ${member}: ${text}`)
  }

  /** Something happens to the server. */
  note(text: string): void {
    this.lines.push(`  ${text}`)
  }
}

export function describeVote({
  state,
  leader,
  peerEpoch,
  zxid,
  round,
}: Omit<Notification, 'version' | 'config'>): string {
  return `${state}, for server ${leader} with epoch ${peerEpoch} and ${formatHex(zxid)}, round ${round}`
}
