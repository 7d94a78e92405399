// Reports `...{ a, b }`, whose keys escape the compiler's check for unknown ones.
export const noLiteralSpread = {
  meta: { type: 'problem', schema: [] },
  create: (context) => ({
    ':matches(SpreadElement, JSXSpreadAttribute) > ObjectExpression': (node) =>
      context.report({
        node,
        message: 'A spread hides unknown keys from the compiler: write the properties in place.',
      }),
  }),
}
