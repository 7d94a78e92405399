/**
 * Rewrites a variant's JavaScript so that it reports which of its blocks run. A block is a statement, or an expression that runs only
 * sometimes. The lines stay where they are, so that errors still point to the right one.
 */
import { type AnyNode, type CallExpression, type MemberExpression, parse, type Token, tokTypes } from 'acorn'

interface Block {
  /** The file, line and column. The module itself has only the file. */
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
  AssignmentPattern: ['right'],
  PropertyDefinition: ['value'],
  ArrowFunctionExpression: ['body'],
  ForStatement: ['body'],
  ForInStatement: ['body'],
  ForOfStatement: ['body'],
  WhileStatement: ['body'],
}

const isOptional = (node: AnyNode, field: string): boolean =>
  node.type === 'AssignmentExpression'
    ? field === 'right' && ['??=', '||=', '&&='].includes(node.operator)
    : optionalFields[node.type]?.includes(field) === true

const recorder = '$zoospecBlock'

const callFor = ({ place, next }: Block): string =>
  `${recorder}(${JSON.stringify(place)},${JSON.stringify(next)})`

export const isNode = (value: unknown): value is AnyNode =>
  typeof value === 'object' && value !== null && 'type' in value && 'start' in value

/**
 * Throws a SyntaxError if the source is not a module.
 * @param recorderUrl the module whose export `recordBlock` the rewritten source calls
 */
export function markBlocks(source: string, file: string, recorderUrl: string): string {
  const tokens: Token[] = []
  const program = parse(source, {
    ecmaVersion: 'latest',
    sourceType: 'module',
    locations: true,
    onToken: tokens,
  })
  const insertions: Insertion[] = []

  function addBlock({ loc }: AnyNode | Token, after: Block) {
    const block: Block = { place: `${file}:${loc!.start.line}:${loc!.start.column + 1}`, next: [] }
    after.next.push(block.place)
    return block
  }

  function mark(node: AnyNode, after: Block, open: string, separator: string, close: string) {
    const block = addBlock(node, after)
    insertions.push({ at: node.start, text: () => `${open}${callFor(block)}${separator}` })
    visit(node, block)
    insertions.push({ at: node.end, text: () => close })
    return block
  }

  /** The rest of a chain after `?.` can't be put in parentheses, so its first argument or its first key reports it. */
  function markOptional(node: CallExpression | MemberExpression, inside: Block): void {
    const left = node.type === 'CallExpression' ? node.callee : node.object
    const at = tokens.findIndex(({ type, start }) => type === tokTypes.questionDot && start >= left.end)
    const first = tokens[at + 1]!
    if (first.type === tokTypes.privateId) return
    const block = addBlock(tokens[at]!, inside)
    if (first.type === tokTypes.parenL)
      insertions.push({ at: first.end, text: () => `...(${callFor(block)},[]),` })
    else if (first.type === tokTypes.bracketL)
      insertions.push({ at: first.end, text: () => `${callFor(block)},` })
    else
      insertions.push(
        { at: first.start, text: () => `[${callFor(block)},"` },
        { at: first.end, text: () => '"]' },
      )
  }

  function visitStatements(statements: readonly AnyNode[], inside: Block): void {
    let previous = inside
    for (const statement of statements)
      // A declared function is hoisted, and stripped types can leave an empty statement.
      if (statement.type === 'FunctionDeclaration' || statement.type === 'EmptyStatement')
        visit(statement, inside)
      else previous = mark(statement, previous, ';', ';', '')
  }

  function visit(node: AnyNode, inside: Block): void {
    if ((node.type === 'CallExpression' || node.type === 'MemberExpression') && node.optional)
      markOptional(node, inside)
    if (node.type === 'BlockStatement') return visitStatements(node.body, inside)
    if (node.type === 'SwitchCase') return visitStatements(node.consequent, inside)
    for (const [field, value] of Object.entries(node))
      for (const child of [value as unknown].flat().filter(isNode))
        if (child.type === 'BlockStatement' || !isOptional(node, field)) visit(child, inside)
        else if (child.type.endsWith('Statement')) mark(child, inside, '{', ';', '}')
        else mark(child, inside, '(', ',', ')')
  }

  const module: Block = { place: file, next: [] }
  visit(program, module)
  let [marked, copied] = ['', 0]
  for (const { at, text } of insertions.toSorted((a, b) => a.at - b.at)) {
    marked += source.slice(copied, at) + text()
    copied = at
  }
  // Imports are hoisted, so this one can stand where it moves no line.
  return `${marked}${source.slice(copied)}\nimport { recordBlock as ${recorder} } from ${JSON.stringify(recorderUrl)};${callFor(module)}\n`
}
