/**
 * The types of a module in one text that imports nothing but packages: all that its users can name or reach, without the hidden
 * members of classes. Such a text serves ES modules and CommonJS.
 */
import ts from 'typescript'

const hidden = [ts.SyntaxKind.PrivateKeyword, ts.SyntaxKind.ProtectedKeyword]
const modifiersOf = (node: ts.Node) => (ts.canHaveModifiers(node) ? (ts.getModifiers(node) ?? []) : [])

/** The statement at the top of a file that declares something; undefined for members, parameters and globals. */
function statementOf(declaration: ts.Declaration | undefined): ts.Statement | undefined {
  const node = declaration && ts.isVariableDeclaration(declaration) ? declaration.parent.parent : declaration
  return node && ts.isSourceFile(node.parent) && ts.isExternalModule(node.parent)
    ? (node as ts.Node as ts.Statement)
    : undefined
}

/** @param entry a built `.d.ts` file */
export function typesInOne(entry: string): string {
  const { ModuleKind, ScriptTarget } = ts
  const options = { module: ModuleKind.NodeNext, target: ScriptTarget.ES2025, types: ['node'] }
  const program = ts.createProgram([entry], options)
  const checker = program.getTypeChecker()
  const original = (symbol: ts.Symbol): ts.Symbol =>
    symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol

  const exports = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entry)!)!)
  const values = new Set(
    exports
      .filter((each) => !each.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration))
      .map(original)
      .filter(({ flags }) => flags & ts.SymbolFlags.Value),
  )
  /** What the text declares, and under which name. */
  const names = new Map(exports.map((each) => [original(each), each.name]))
  const imports = new Map<string, string>()

  /** The name that the text has for an identifier, whose declaration it then needs. */
  function nameOf(identifier: ts.Identifier): string {
    const used = checker.getSymbolAtLocation(identifier)
    const symbol = used && original(used)
    if (!symbol || !statementOf(symbol.declarations?.[0])) {
      const specifier = used?.declarations?.find(ts.isImportSpecifier)
      if (specifier) imports.set(identifier.text, specifier.parent.parent.parent.moduleSpecifier.getText())
      return identifier.text
    }
    let name = names.get(symbol) ?? symbol.name
    if (!names.has(symbol)) while ([...names.values()].includes(name)) name += 'Base'
    names.set(symbol, name)
    return name
  }

  /** A declaration with the names of this text, without `export` and hidden members. */
  function textOf(statement: ts.Statement, isConstructible: boolean): string {
    const file = statement.getSourceFile()
    let [text, at] = ['', (ts.getJSDocCommentsAndTags(statement).at(-1) ?? statement).getStart()]
    const replace = (from: number, to: number, by: string) => {
      text += file.text.slice(at, from) + by
      at = to
    }
    const visit = (node: ts.Node): void => {
      if (ts.isImportTypeNode(node)) throw new Error(`${file.fileName}: import the type ${node.getText()}`)
      const isHidden = modifiersOf(node).some(({ kind }) => hidden.includes(kind))
      if (isHidden || (ts.isConstructorDeclaration(node) && !isConstructible))
        replace(node.getFullStart(), node.end, '')
      else if (node.kind === ts.SyntaxKind.ExportKeyword) replace(node.getStart(), node.end + 1, '')
      else if (ts.isIdentifier(node)) replace(node.getStart(), node.end, nameOf(node))
      else ts.forEachChild(node, visit)
    }
    visit(statement)
    return text + file.text.slice(at, statement.end)
  }

  const texts = new Map<ts.Statement, string>()
  // Each text can add names, which the loop then reaches.
  for (const [symbol] of names)
    for (const declaration of symbol.declarations ?? []) {
      const statement = statementOf(declaration)!
      if (!texts.has(statement)) texts.set(statement, textOf(statement, values.has(symbol)))
    }
  const exported = exports.map((each) => `${values.has(original(each)) ? '' : 'type '}${each.name}`)
  return [
    '/// <reference types="node" />',
    ...[...imports].map(([name, from]) => `import type { ${name} } from ${from};`),
    ...texts.values(),
    `export { ${exported.join(', ')} };\n`,
  ].join('\n')
}
