/** Traces of watches that earlier releases wrote. */
// runner: computes
import { readFileSync } from 'node:fs'
import test from 'ava'
import { service } from '../../spec/service/standard-service.js'
import { traceCheckWith } from '../../src/compare/traces/check-trace.js'
import { kept } from '../support/output.js'

for (const commit of ['fecbd58d', '5ab5cf12'])
  test(`WATCHER-54, WATCHER-67: a server's trace of ${commit} is validated by the settings that it records`, async (t) => {
    const lines = readFileSync(`test/stored-data/files/${commit}/watches.ndjson`, 'utf8').split('\n')
    const { write, text } = kept()
    t.is(await traceCheckWith(service, lines, { json: false, write }), 0, text())
  })
