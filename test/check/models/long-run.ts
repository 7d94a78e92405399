/** A program that tests kill: it writes checkpoints into a given directory as often as possible. */
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { sourceOf, type TestModel } from './spaces.js'

/** Some seconds of work. */
export const longModel: TestModel = {
  model: 'links',
  bounds: { processes: 3, messages: 1, crashes: 1, cuts: 0, opens: 1 },
}

const [, , directory] = process.argv
if (directory !== undefined)
  await exploreSpace(sourceOf(longModel), {
    request: requestOf('long'),
    workers: 2,
    checkpoint: { directory, every: 0.05 },
  })
