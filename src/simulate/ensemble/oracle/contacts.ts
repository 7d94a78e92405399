/** The simulation's oracle for copied data: no server of one ensemble contacts the other (RECONFIGURATION-56). */
import { isCopyHost } from '../addresses.js'
import { Violation } from './violation.js'

export function checkContact(from: string, to: string): void {
  if (isCopyHost(from) !== isCopyHost(to))
    throw new Violation('RECONFIGURATION-56', `${from} connects to ${to}, which belongs to another ensemble`)
}
