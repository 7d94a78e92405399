/** The Web Worker that runs the model checker for `use-check.ts`. It ends after its verdict, or when the page stops it. */
import { checkSetup } from '../../explorer/check-setup.js'
import type { Setup } from '../../explorer/setup.js'
import { loadOwnFiles } from './own-files.js'

addEventListener('message', ({ data: setup }: MessageEvent<Setup>) => {
  loadOwnFiles(setup.model, setup.variant)
    .then(async () => postMessage(await checkSetup(setup, (progress) => postMessage(progress))))
    .catch(reportError)
})
