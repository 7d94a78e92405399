/** `conform client` on released libraries: it finds their known faults, and no others. */
import test from 'ava'
import { ScratchFolder } from '../../../src/runtime/scratch-folder.js'
import { judgeLibrary } from '../../../tools/clients/judge-library.js'
import { libraries } from '../../../tools/clients/libraries.js'
import { isNight } from '../../support/runs.js'

const folder = new ScratchFolder('adapters')
test.after.always(() => folder.remove())

const javaChooses = ['CLIENT-80', 'CLIENT-81', 'CLIENT-83', 'CLIENT-84']

// Other libraries don't change with this project, so they wait for the night.
for (const library of libraries.filter(({ name }) => isNight || name === 'zoospec/client')) {
  const { name, broken } = library
  test.serial(`${name} breaks ${broken.join(', ') || 'no rule'}`, async (t) => {
    t.timeout(300_000)
    const why = await library.prepare(folder.path)
    if (why !== undefined) return t.pass(`skipped: ${why}`)
    const { results, choices } = await judgeLibrary(library, folder.path)
    const failed = results.filter(({ outcome }) => outcome === 'broken')
    const rules = new Set(failed.map(({ rule }) => rule!))
    if (name === 'zoospec/client')
      t.deepEqual([results.filter(({ outcome }) => outcome !== 'kept'), choices], [[], []])
    if (name.includes('Java'))
      t.deepEqual([...new Set(choices.map(({ rule }) => rule))].toSorted(), javaChooses)
    t.deepEqual([...rules].toSorted(), broken, failed.map((each) => each.name).join('\n'))
  })
}
