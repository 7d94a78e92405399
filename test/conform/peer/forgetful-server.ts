/** A faulty server that accepts a new epoch without writing it to disk. */
import { main as serve } from '../../../src/cli/serve/serve-command.js'
import { EpochFiles } from '../../../src/server/storage/epoch-files.js'

EpochFiles.prototype.writeAccepted = function (epoch: number): Promise<void> {
  this.accepted = epoch
  return Promise.resolve()
}

process.exitCode = await serve(process.argv.slice(2))
