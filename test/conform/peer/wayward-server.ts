/** A faulty follower that leaves its leader out of something. The first argument names the mistake. */
import { main as serve } from '../../../src/cli/serve/serve-command.js'
import { LeaderLink } from '../../../src/server/ensemble/leader-link.js'
import { LearnerReplication } from '../../../src/server/replication/learner-replication.js'

const [mistake = '', ...args] = process.argv.slice(2)
const { send } = LeaderLink.prototype

const mistakes: Readonly<Record<string, () => void>> = {
  sync() {
    LearnerReplication.prototype.sync = () => true
  },
  revalidate() {
    Reflect.set(LearnerReplication.prototype, 'revalidate', undefined)
  },
  ping() {
    LeaderLink.prototype.report = () => {}
  },
  identities() {
    LeaderLink.prototype.send = function (message) {
      send.call(this, message.type === 'REQUEST' ? { ...message, identities: [] } : message)
    }
  },
}

mistakes[mistake]!()
process.exitCode = await serve(args)
