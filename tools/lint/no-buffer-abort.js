// Reports Buffer's native methods where a short buffer can abort Node 26.15. `outsideHeap` has the reason.
import { pathFrom } from './imports.js'

/** A rule of a plugin sees no types, so it knows the project's own `copy` methods by their receivers. */
const ownReceivers = /\b(this|this\[which\]|writer|explorer|worker|machine|digests|digestsAtMark)$/

export const noBufferAbort = {
  meta: { type: 'problem', schema: [] },
  create(context) {
    const textOf = (node) => context.sourceCode.getText(node)
    const report = (node, advice) =>
      context.report({ node, message: `With a short buffer, this can abort Node 26.15: ${advice}.` })
    function findValue(node) {
      let scope = context.sourceCode.getScope(node)
      while (scope && !scope.set.has(node.name)) scope = scope.upper
      return scope?.set.get(node.name).defs[0]?.node.init ?? node
    }
    return {
      'CallExpression[callee.property.name="copy"][arguments.length>0]'({ callee }) {
        if (!ownReceivers.test(textOf(callee.object))) report(callee, 'use set or copyRange')
      },
      'MemberExpression:matches([property.name="equals"], [object.name="Buffer"][property.name="compare"])'(
        node,
      ) {
        if (pathFrom(context.cwd, context.filename).startsWith('src/')) report(node, 'use equalBytes')
      },
      'CallExpression[callee.property.name=/^(write|indexOf|lastIndexOf|includes|swap16|swap32|swap64)$/]'({
        callee,
      }) {
        if (textOf(findValue(callee.object)).startsWith('Buffer.alloc'))
          report(callee, 'pass the new buffer through outsideHeap')
      },
    }
  },
}
