/** The cases of crashes and replication on an ensemble of Apache ZooKeeper that the suite starts. */
import test from 'ava'
import { replicationCases } from '../../src/conform/suite/replication/replication-cases.js'
import { runConform } from '../conform/suite/run-conform.js'
import { apacheCommand, isApacheInstalled } from './apache.js'
import { skipMissing } from '../support/skips.js'

const apache = apacheCommand()

for (const words of [
  'a session moves away from a server that crashed',
  'a new leader restarts the timeout',
  ...replicationCases().map(({ name }) => name),
]) {
  const title = `Apache ZooKeeper: ${words}`
  if (!isApacheInstalled) skipMissing(title, 'zookeeper')
  else
    test.serial(title, async (t) => {
      const only = ['--only', words] as const
      const { code, text } = await runConform(
        '--launch',
        apache,
        '--servers',
        '3',
        '--reply-timeout',
        '60',
        ...only,
      )
      t.is(code, 0, text)
      t.regex(text, /: passed. 1 case passed/)
    })
}
