/** The crash cases on an ensemble of Apache ZooKeeper that the suite starts. */
import test from 'ava'
import { runConform } from '../conform/suite/run-conform.js'
import { apacheCommand, isApacheInstalled } from './apache.js'
import { skipMissing } from '../support/skips.js'

const apache = apacheCommand()

const title = 'sessions move away from a server of Apache ZooKeeper’s that crashed'
if (!isApacheInstalled) skipMissing(title, 'zookeeper')
else
  test(title, async (t) => {
    const only = ['--only', 'moves away from a server that crashed'] as const
    const { code, text } = await runConform('--launch', apache, '--servers', '3', '--patience', '60', ...only)
    t.is(code, 0, text)
    t.regex(text, /: conformant. 1 case passed/)
  })
