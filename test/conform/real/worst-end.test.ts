// runner: computes, large
import test from 'ava'
import { type EnsembleWalk, walkPath } from '../../../src/simulate/on-servers/walked-path.js'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { serversWithLastWrite } from '../../../src/conform/real/too-few-disks.js'
import { readCounterexampleFile } from '../../../src/check/io/counterexample-files.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'

async function holdersOf(file: string): Promise<readonly number[]> {
  const scenario = readCounterexampleFile(file)
  const { plain } = await spaceOf(scenario.request)
  return serversWithLastWrite(walkPath(scenario, new ModelWalk(plain) as unknown as EnsembleWalk).at(-1)!)
}

test('a committed write that only its leader has on disk leads to the worst case', async (t) => {
  t.deepEqual(await holdersOf('docs/bugs/zookeeper-4646.txt'), [1])
})

test('no worst case if a quorum has the write, or another server leads', async (t) => {
  t.deepEqual(await holdersOf('docs/findings/two-trees.txt'), [])
  t.deepEqual(await holdersOf('docs/findings/acknowledged-write-lost.txt'), [])
})
