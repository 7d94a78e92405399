/** `npm run generate traceability`: counts the rules that lack a form, and lists wrong ids. The build has written the page. */
import { readCheckout } from './read-checkout.js'
import { explained } from './reasons.js'
import { holesOf, staleReasons, traceRules } from './rule-forms.js'

const traced = traceRules(readCheckout(process.cwd()))
const holes = traced.rules.filter((rule) => holesOf(rule, explained()).length > 0).length
process.stdout.write(`dist/traceability.md: ${traced.rules.length} rules, ${holes} with a hole\n`)
for (const { id, path } of traced.undefinedIds) process.stdout.write(`${path}: ${id} is not defined\n`)
for (const { id, paths } of traced.twice)
  process.stdout.write(`${id} is defined twice: ${paths.join(', ')}\n`)
const stale = staleReasons(traced, explained())
for (const { rule, form } of stale)
  process.stdout.write(`tools/traceability/reasons.ts: ${rule} has its ${form} after all\n`)
if (stale.length + traced.undefinedIds.length + traced.twice.length > 0) process.exitCode = 1
