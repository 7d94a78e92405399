/** A faulty server whose process ends when it should truncate its log, or when it should write its epoch as a leader. */
import { LeaderRole } from '../../../src/core/broadcast/leader-role.js'
import { LearnerRole } from '../../../src/core/broadcast/learner-role.js'
import { main as serve } from '../../../src/cli/serve/serve-command.js'

const [moment, ...args] = process.argv.slice(2)

// Immediately, because an orderly end would take longer than the next packet.
if (moment === 'truncate') LearnerRole.prototype.truncate = () => process.abort()
else LeaderRole.prototype.writeCurrentEpoch = () => process.abort()

process.exitCode = await serve(args)
