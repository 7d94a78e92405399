/** Guards of `tree-machine.ts` for a `multi` (an atomic batch of writes): whether all of its operations succeed, or one fails. */
import type { Case } from './checks.js'
import { endOfParts } from './multi.js'

const partsEnd =
  (end: ReturnType<typeof endOfParts>) =>
  ({ tree, request, by, at, settings, parts }: Case): boolean =>
    request.op === 'multi' && (parts ?? endOfParts(request, tree, by, at, settings)) === end

export const everyPartSucceeds = partsEnd('done')
export const somePartFails = partsEnd('failed')
