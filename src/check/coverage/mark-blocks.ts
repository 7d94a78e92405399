/**
 * Rewrites a variant's JavaScript so that it reports which of its blocks run. A block is a statement, or an expression that runs only
 * sometimes. The lines stay where they are, so that errors still point to the right one.
 */
import { type AnyNode, parse } from 'acorn'

interface Block {
  /** The file, line and column. */
  readonly place: string
  /** The places of the blocks that can run directly after it, or inside it. */
  readonly next: string[]
}

interface Insertion {
  readonly at: number
  /** A function, because a block's successors are known only after the block itself. */
  readonly text: () => string
}

/** The fields of each kind of node that can be skipped although the node runs. */
const optionalFields: Readonly<Record<string, readonly string[]>> = {
  IfStatement: ['consequent', 'alternate'],
  ConditionalExpression: ['consequent', 'alternate'],
  LogicalExpression: ['right'],
  ArrowFunctionExpression: ['body'],
  ForStatement: ['body'],
  ForInStatement: ['body'],
  ForOfStatement: ['body'],
  WhileStatement: ['body'],
}

const recorder = '$zoospecBlock'

const isNode = (value: unknown): value is AnyNode =>
  typeof value === 'object' && value !== null && 'type' in value && 'start' in value

/**
 * Throws a SyntaxError if the source is not a module.
 * @param recorderUrl the module whose export `recordBlock` the rewritten source calls
 */
export function markBlocks(source: string, file: string, recorderUrl: string): string {
  const program = parse(source, { ecmaVersion: 'latest', sourceType: 'module', locations: true })
  const insertions: Insertion[] = []

  function mark(node: AnyNode, after: Block | undefined, open: string, separator: string, close: string) {
    const { line, column } = node.loc!.start
    const block: Block = { place: `${file}:${line}:${column + 1}`, next: [] }
    after?.next.push(block.place)
    const call = () => `${recorder}(${JSON.stringify(block.place)},${JSON.stringify(block.next)})`
    insertions.push({ at: node.start, text: () => `${open}${call()}${separator}` })
    visit(node, block)
    insertions.push({ at: node.end, text: () => close })
    return block
  }

  function visitStatements(statements: readonly AnyNode[], inside: Block | undefined): void {
    let previous = inside
    for (const statement of statements)
      // A declared function is hoisted, and stripped types can leave an empty statement.
      if (statement.type === 'FunctionDeclaration' || statement.type === 'EmptyStatement')
        visit(statement, inside)
      else previous = mark(statement, previous, ';', ';', '')
  }

  function visit(node: AnyNode, inside: Block | undefined): void {
    if (node.type === 'BlockStatement') return visitStatements(node.body, inside)
    if (node.type === 'SwitchCase') return visitStatements(node.consequent, inside)
    for (const [field, value] of Object.entries(node))
      for (const child of [value as unknown].flat().filter(isNode))
        if (child.type === 'BlockStatement' || !optionalFields[node.type]?.includes(field))
          visit(child, inside)
        else if (child.type.endsWith('Statement')) mark(child, inside, '{', ';', '}')
        else mark(child, inside, '(', ',', ')')
  }

  visit(program, undefined)
  let [marked, copied] = ['', 0]
  for (const { at, text } of insertions.toSorted((a, b) => a.at - b.at)) {
    marked += source.slice(copied, at) + text()
    copied = at
  }
  // Imports are hoisted, so this one can stand where it moves no line.
  return `${marked}${source.slice(copied)}\nimport { recordBlock as ${recorder} } from ${JSON.stringify(recorderUrl)}\n`
}
