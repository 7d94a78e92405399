/** Traces of the server under random load are accepted. */
// runner: large
import test from 'ava'
import { service } from '../../../spec/service/standard-service.js'
import { validateTrace } from '../../../src/compare/traces/validate-trace.js'
import { explain } from '../../../src/compare/traces/format-rejection.js'
import { traceOfLoad } from './load.js'

const seeds = [1, 2, 3, 4]

for (const seed of seeds) {
  test(`SERVICE-20, SERVICE-25, SERVICE-55: a trace of random load is accepted (seed ${seed})`, async (t) => {
    t.timeout(120_000)
    const trace = await traceOfLoad(seed)
    const { rejection, events, coverage } = await validateTrace(service, trace)
    t.is(rejection === undefined ? undefined : explain(rejection), undefined)
    t.true(events > 200)
    t.log(coverage.summary(service.machine))
  })
}
