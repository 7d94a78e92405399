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
const ownIo = matching(/\/io\//, 'Cores do not know who runs them.')
/** Code that drives real servers may wait and compute paths anywhere. */
const filesAndSockets = matching(
  /^(node:)?(child_process|cluster|dgram|dns|fs|http|https|http2|net|os|readline|tls|worker_threads)\b/,
  outside,
)

const forbidden = {
  spec: [
    matching(/^(?!\.{1,2}\/|xstate$|xstate\/)/, 'spec/ imports xstate and nothing else.'),
    matching(/\/(src|tools|test)\//, 'spec/ never imports the implementation.'),
  ],
  core: [machines, io, unshipped, ownIo],
  client: [machines, io, unshipped, ownIo],
  checker: [io, unshipped, ownIo],
  both: [filesAndSockets, unshipped],
  'io of the implementation': [machines, unshipped],
  io: [unshipped],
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
