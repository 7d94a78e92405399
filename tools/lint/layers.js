// The layers, from the ground up: a folder imports only folders that stand before it. `docs/architecture.md` draws them.
import { pathFrom, visitImports } from './imports.js'

export const layers = [
  // the specification
  'spec/notation',
  'spec/vocabulary',
  'spec/quorum',
  'spec/acl',
  'spec/authentication',
  'spec/tree',
  'spec/session',
  'spec/watcher',
  'spec/wire',
  'spec/tls',
  'spec/service',
  'spec/files',
  'spec/history',
  'spec/election',
  'spec/broadcast',
  'spec/proof',
  'spec/ensemble',
  'spec/answers',
  'spec/reconfiguration',
  'spec/restoration',
  'spec/client',
  'spec/recipes',
  'spec/variants',
  // the implementation
  'src/base/text',
  'src/base/rules',
  'src/base/random',
  'src/base/shards',
  'src/base/platform',
  'src/base/collections',
  'src/base/sasl',
  'src/base/tls',
  'src/base/io',
  'src/core',
  'src/core/machine',
  'src/core/acl',
  'src/core/session',
  'src/core/watcher',
  'src/core/tree',
  'src/core/history',
  'src/core/wire',
  'src/core/quorum',
  'src/core/election',
  'src/core/broadcast',
  'src/client',
  'src/client/io',
  'src/server/storage',
  'src/server/trace',
  'src/server',
  'src/server/admin',
  'src/server/io',
  'src/postmortem',
  // code that imports both spec and implementation
  'src/diagram',
  'src/compare',
  'src/check/values',
  'src/check/coverage',
  'src/check/model',
  'src/check/proof',
  'src/check/spaces',
  'src/check/replay',
  'src/check/engine',
  'src/check/cluster',
  'src/check/traces',
  'src/check/larger-bounds',
  'src/check/upgrade',
  'src/check/report',
  'src/check/files',
  'src/check/models',
  'src/check/scenario',
  'src/check/variants',
  'src/check/diff',
  'src/check/mutate',
  'src/check/plan',
  'src/check/run',
  'src/check/print',
  'src/check/io',
  'src/check/io/cluster',
  'src/simulate',
  'src/simulate/on-servers',
  'src/conform/io',
  'src/conform/suite',
  'src/conform/peer',
  'src/conform/client',
  'src/conform/real',
  'src/conform/all',
  'src/site/io',
  'src/site/animation',
  'src/site/run',
  'src/site/trace',
  'src/site',
  'src/site/explorer',
  'src/site/browser',
  'src/cli',
  // developers' tools
  'tools/install',
  'tools/traceability',
  'tools/build',
  'tools/test-runner',
  'tools/bench',
  'tools/clients',
  'tools/mutants',
  'tools/bytes-page',
  'tools/check',
  'tools/generate',
]

/** The layer of a file of the checkout; undefined for files at the top of `src/` and `tools/`, which can import everything. */
export function layerOf(path) {
  const around = layers.filter((layer) => path.startsWith(`${layer}/`))
  return around.toSorted((a, b) => b.length - a.length)[0]
}

export const layersInOrder = {
  meta: {
    type: 'problem',
    messages: {
      order: '{{from}} stands before {{to}}, and may not import it (tools/lint/layers.js).',
      unknown: '{{path}} is in no layer: give its folder a place in tools/lint/layers.js.',
    },
    schema: [],
  },
  create(context) {
    const path = pathFrom(context.cwd, context.filename)
    const from = layerOf(path)
    if (from === undefined) {
      if (/^(src|tools)\/[^/]+$/.test(path)) return {}
      return { Program: (node) => context.report({ node, messageId: 'unknown', data: { path } }) }
    }
    return visitImports(context, (node, imported) => {
      const to = layerOf(pathFrom(context.cwd, imported))
      if (to === undefined || layers.indexOf(to) <= layers.indexOf(from)) return
      context.report({ node, messageId: 'order', data: { from, to } })
    })
  },
}
