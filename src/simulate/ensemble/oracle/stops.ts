/** The simulation's oracle for servers that stop by themselves (BROADCAST-80). */
import { StorageError } from '../../../server/storage/errors.js'
import type { SimulatedMember } from '../simulated-member.js'
import { describe, Violation } from './violation.js'

/** Only a failed write justifies a stop, or a start without the server's address, or a torn log, which this repairs. */
export function checkStop(member: SimulatedMember, error: Error): void {
  const lacksAddress = (error.cause as { code?: unknown } | undefined)?.code === 'EAI_AGAIN'
  if (member.hasFailedToWrite || lacksAddress) return
  if (error instanceof StorageError && (member.hasFailedToStore || member.repair())) return
  const where = error instanceof StorageError ? `${error.file}: ${error.message}` : describe(error)
  throw new Violation('BROADCAST-80', `server ${member.sid} stops without a fault: ${where}`)
}
