// Keeps a command thin: of the library behind it, its files may import only the modules that its row lists.
import { pathFrom, visitImports } from './imports.js'

/**
 * One row for each command, with at most twelve modules. Their paths start in the library's directory.
 * @type {readonly { command: string, library: string, modules: readonly string[] }[]}
 */
const commands = [
  {
    command: 'src/cli/check',
    library: 'src/check',
    modules: [
      'engine/verdict.ts',
      'io/cluster/check-in-cluster.ts',
      'io/engine.ts',
      'io/host.ts',
      'io/part-results.ts',
      'model/model-options.ts',
      'plan/check-options.ts',
      'plan/check-plan.ts',
      'print/printer.ts',
      'run/context.ts',
      'run/evidence.ts',
      'run/run-plan.ts',
    ],
  },
  {
    command: 'src/cli/conform',
    library: 'src/conform',
    modules: [
      'all/plan-suites.ts',
      'suite/baseline/index.ts',
      'suite/conform.ts',
      'suite/oracle/variant-spec.ts',
      'suite/report/build-report.ts',
      'suite/report/formats.ts',
      'suite/result.ts',
      'suite/run/index.ts',
      'suite/select-cases.ts',
      'suite/target/index.ts',
    ],
  },
]

for (const { command, modules } of commands)
  if (modules.length > 12)
    throw new Error(
      `${command} lists ${modules.length} modules; move logic into its library until twelve are enough`,
    )

export const commandImports = {
  meta: {
    type: 'problem',
    messages: {
      unlisted:
        '{{command}} may not import {{path}}: use one of the modules that tools/lint/command-imports.js lists for it.',
    },
    schema: [],
  },
  create(context) {
    const from = pathFrom(context.cwd, context.filename)
    const row = commands.find(({ command }) => from.startsWith(`${command}/`))
    if (row === undefined) return {}
    const { command, library, modules } = row
    return visitImports(context, (node, imported) => {
      const path = pathFrom(context.cwd, imported)
      if (path.startsWith(`${library}/`) && !modules.includes(path.slice(library.length + 1)))
        context.report({ node, messageId: 'unlisted', data: { command, path } })
    })
  },
}
