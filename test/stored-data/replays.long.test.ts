/** Slow counterexamples of an earlier version: each covers a whole epoch with every initial disk. */
// runner: computes
import { join } from 'node:path'
import test from 'ava'
import { replayWith } from '../../src/cli/replay/replay-command.js'
import { engine } from '../../src/check/io/engine.js'
import { kept } from '../support/output.js'

for (const file of ['broadcast-broadcast-74.json', 'trunc-into-snapshot.txt'])
  test(`${file} of 8060f58 is replayed`, async (t) => {
    const output = kept()
    const path = join('test/stored-data/files/8060f58', file)
    t.is(await replayWith(engine, [path, '--variant', 'spec/variants/trunc-into-snapshot.ts'], output), 1)
    t.regex(output.text(), /still there\nviolated after step 26: BROADCAST-74/)
  })
