/** A faulty server that writes the epoch of NEWLEADER to disk 0.3 s before the transactions. */
import { main as serve } from '../../../src/cli/serve/serve-command.js'
import { LearnerService } from '../../../src/server/ensemble/learner-service.js'
import type { RoleParts } from '../../../src/server/ensemble/role.js'

const { received } = LearnerService.prototype

LearnerService.prototype.received = function (message) {
  if (message.type !== 'NEWLEADER') return received.call(this, message)
  const { parts } = this as unknown as { parts: RoleParts }
  void parts.data.epochs.writeCurrent(message.epoch)
  setTimeout(() => received.call(this, message), 300)
}

process.exitCode = await serve(process.argv.slice(2))
