// Reports what reaches the outside without an import: time, chance and the process.
import { pathFrom } from './imports.js'
import { outside, zoneOf } from './zones.js'

const globals = ['setTimeout', 'setInterval', 'setImmediate', 'process', 'fetch', 'performance', 'WebSocket']
const clock = 'The clock is an input.'

export const sansIo = {
  meta: { type: 'problem', schema: [] },
  create(context) {
    if (!['spec', 'core', 'checker'].includes(zoneOf(pathFrom(context.cwd, context.filename)))) return {}
    const report = (message) => (node) => context.report({ node, message })
    return {
      'MemberExpression[object.name="Date"][property.name="now"]': report(clock),
      'NewExpression[callee.name="Date"][arguments.length=0]': report(clock),
      'MemberExpression[object.name="Math"][property.name="random"]': report('Chance is an input.'),
      ImportExpression: report('import() would hide what a layer depends on.'),
      Program(program) {
        for (const { identifier } of context.sourceCode.getScope(program).through)
          if (globals.includes(identifier.name)) report(`${outside} Take it as an input.`)(identifier)
      },
    }
  },
}
