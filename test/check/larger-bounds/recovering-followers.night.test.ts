/** The default search accepts the safe changes of followers whose bounds have a crash, a failed disk or a partition. */
// runner: alone
import { safeFollowers } from '../verdicts/corpus/safe-followers.js'
import { hasFaults, holdsWithinBounds, testSafeChange } from './default-search.js'

for (const each of safeFollowers.filter(holdsWithinBounds)) if (hasFaults(each)) testSafeChange(each)
