/** The Web Worker that runs the model checker for `use-check.ts`. It ends after its verdict, or when the page stops it. */
import { exploreAlone } from '../../../check/engine/explore-alone.js'
import type { CheckAnswer, CheckRequest } from './check-request.js'
import { loadRecipe } from './own-recipe.js'
import { loadVariant } from './own-variant.js'
import { requestOf, spaceOf } from './setup.js'

addEventListener('message', ({ data }: MessageEvent<CheckRequest>) => void check(data))

async function check({ setup, maxStates }: CheckRequest): Promise<void> {
  await loadVariant(setup.variant)
  await loadRecipe(setup.model)
  const { found, ...result } = await exploreAlone(spaceOf(setup), {
    request: requestOf(setup),
    maxStates,
    now: () => performance.now(),
    onProgress: (progress) => postMessage(progress satisfies CheckAnswer),
  })
  postMessage({ ...result, ...(found === null ? {} : { found }) } satisfies CheckAnswer)
}
