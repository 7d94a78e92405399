/** Searches JavaScript for reads of a field, by its tokens. It knows no types, so a field of any object counts. */
import { tokenizer, tokTypes } from 'acorn'

/** Leaves out comments and the text of templates. Strings get single quotes, `?.` becomes `.`, and `${` becomes `{`. */
export const tokenize = (code: string): readonly string[] =>
  [...tokenizer(code, { ecmaVersion: 'latest', sourceType: 'module' })]
    .filter(({ type }) => type !== tokTypes.template)
    .map(({ start, end }) =>
      code
        .slice(start, end)
        .replace(/^(?:\?(?=\.)|\$(?=\{))/, '')
        .replace(/^"(.*)"$/, "'$1'"),
    )

/** @param otherOwner an object whose field of this name is another variable */
export const readsField = (tokens: readonly string[], name: string, otherOwner?: string): boolean =>
  tokens.some((each, at) => {
    if (each === `'${name}'`) return tokens[at + 1] !== ':'
    if (each !== name) return false
    return tokens[at - 1] === '.'
      ? tokens[at - 2] !== otherOwner && tokens[at + 1] !== '='
      : isDestructured(tokens, at)
  })

/** Whether a name is a key of a pattern: its brackets end before `=` or `of`, or are the parameters of a function. */
function isDestructured(tokens: readonly string[], from: number): boolean {
  if (tokens[from - 1] !== '{' && tokens[from - 1] !== ',') return false
  let depth = 0
  for (let at = from; at < tokens.length; at++) {
    const [each, next] = [tokens[at]!, tokens[at + 1]]
    if ('([{'.includes(each)) depth++
    if (!')]}'.includes(each)) continue
    if (depth > 0) depth--
    else if (each === ')') return next === '=>' || next === '{'
    else if (next === '=' || next === 'of') return true
  }
  return false
}
