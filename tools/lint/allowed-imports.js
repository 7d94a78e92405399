// Reports imports that a file's zone forbids: of the spec's machines, of I/O, of tests and tools.
import { isBuiltin } from 'node:module'
import { pathFrom, visitSpecifiers } from './imports.js'
import { outside, zoneOf } from './zones.js'

const harmless = /^(node:)?(assert|util)$/
const io = [(name) => (isBuiltin(name) && !harmless.test(name)) || /^pino\b/.test(name), outside]

const matching = (pattern, message) => [(name) => pattern.test(name), message]
const machines = matching(
  /\/spec\/(?!vocabulary\/)/,
  'The implementation never imports a spec machine; only spec/vocabulary is shared.',
)
const unshipped = matching(/\/(test|tools)\//, 'Nothing that ships imports a test or a tool.')
const runtime = matching(/\/runtime\//, 'Cores do not know who runs them.')

const forbidden = {
  spec: [
    matching(/^(?!\.{1,2}\/|xstate$|xstate\/)/, 'spec/ imports xstate and nothing else.'),
    matching(/\/(src|tools|test)\//, 'spec/ never imports the implementation.'),
  ],
  core: [machines, io, unshipped, runtime],
  client: [machines, io, unshipped, runtime],
  checker: [io, unshipped, runtime],
  runtime: [machines, unshipped],
  'runtime of the checker': [unshipped],
}

export const allowedImports = {
  meta: { type: 'problem', schema: [] },
  create(context) {
    const rules = forbidden[zoneOf(pathFrom(context.cwd, context.filename))] ?? []
    return visitSpecifiers((node) => {
      for (const [isForbidden, message] of rules)
        if (isForbidden(node.value)) context.report({ node, message })
    })
  },
}
