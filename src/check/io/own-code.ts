/**
 * Finds the code of a variant that no run has executed. Its files may also contain other variants, its old version and its invariants,
 * so only the declarations that its export `variant` refers to, directly or not, count as its own.
 */
import { readFileSync, realpathSync } from 'node:fs'
import { basename } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { type AnyNode, type ObjectExpression, parse, type Position, type Program } from 'acorn'
import { decodeText } from '../../base/text/decode-text.js'
import { isNode } from '../coverage/mark-blocks.js'
import type { SkippedCode } from '../upgrade/untested-code.js'
import { sourceOf } from './source-digest.js'
import { isAuthorsFile } from './source-hooks.js'
import { stripTypes } from './strip-types.js'

/** The fields of a variant that no new server runs. */
const notOfServers = ['from', 'invariants', 'stepInvariants', 'goals', 'proof']

const unreachable = /\/[/*]\s*unreachable\b/
/** The comment may also stand on the line above, alone or after the brace that opens the block. */
const unreachableBelow = new RegExp(`(^|\\{)\\s*${unreachable.source}`)

interface Module {
  readonly file: string
  readonly lines: readonly string[]
  readonly program: Program
  /** The variant's top-level statements and declarations, each with its name. */
  readonly own: Map<AnyNode, string | undefined>
  /** The parts of them that don't count. */
  readonly excluded: AnyNode[]
}

/** @param blocks whether each block has run, as `mark-blocks.ts` names them */
export function findSkippedCode(variantFile: string, blocks: Readonly<Record<string, boolean>>): SkippedCode {
  const code = new OwnCode()
  const places = { skipped: new Set<string>(), marked: new Set<string>() }
  try {
    code.addExport(realpathSync(variantFile), 'variant')
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    return {
      places: [`${basename(variantFile)}, in which it can't follow the code (${error.message})`],
      marked: 0,
    }
  }
  for (const { file, lines, own, excluded } of code.modules.values()) {
    if (!blocks[file]) places.skipped.add(basename(file))
    const skipped = Object.keys(blocks).filter((place) => !blocks[place] && place.startsWith(`${file}:`))
    const positions = skipped.map(
      (place) =>
        place
          .slice(file.length + 1)
          .split(':')
          .map(Number) as [number, number],
    )
    for (const [line, column] of positions.sort(([a], [b]) => a - b)) {
      const contains = ({ loc }: AnyNode) =>
        !isBefore(line, column - 1, loc!.start) && isBefore(line, column - 1, loc!.end)
      const declaration = [...own.keys()].find(contains)
      if (declaration === undefined || excluded.some(contains)) continue
      const name = own.get(declaration)
      const isMarked = unreachable.test(lines[line - 1]!) || unreachableBelow.test(lines[line - 2] ?? '')
      places[isMarked ? 'marked' : 'skipped'].add(
        `${basename(file)}:${line}${name && name !== 'variant' ? ` in ${name}` : ''}`,
      )
    }
  }
  return { places: [...places.skipped], marked: places.marked.size }
}

const isBefore = (line: number, column: number, other: Position): boolean =>
  line < other.line || (line === other.line && column < other.column)

/** Follows names without regard to scopes, so it may include a declaration too many, but never misses one. */
class OwnCode {
  readonly modules = new Map<string, Module>()
  private readonly seen = new Set<string>()

  /** @param name `*` stands for all exports */
  addExport(file: string, name: string): void {
    if (this.seen.has(`${file} ${name}`)) return
    this.seen.add(`${file} ${name}`)
    const module = this.load(file)
    for (const statement of module.program.body)
      if (statement.type === 'ExportAllDeclaration')
        this.addImport(module, statement.source.value, statement.exported ? '*' : name)
      else if (statement.type === 'ExportDefaultDeclaration') {
        if (name === 'default' || name === '*') this.add(module, statement)
      } else if (statement.type === 'ExportNamedDeclaration') {
        for (const [declared] of declarationsOf(statement))
          if (name === declared || name === '*') this.addName(module, declared)
        for (const { local, exported } of statement.specifiers)
          if (name !== '*' && name !== nameOf(exported)) continue
          else if (statement.source) this.addImport(module, statement.source.value, nameOf(local))
          else this.addName(module, nameOf(local))
      }
  }

  private load(file: string): Module {
    const known = this.modules.get(file)
    if (known) return known
    const text = decodeText(readFileSync(file))
    const program = parse(stripTypes(text, file), {
      ecmaVersion: 'latest',
      sourceType: 'module',
      locations: true,
    })
    const module: Module = { file, lines: text.split('\n'), program, own: new Map(), excluded: [] }
    this.modules.set(file, module)
    // A statement that declares nothing may fill a table of functions.
    for (const statement of program.body)
      if (!statement.type.endsWith('Declaration')) this.add(module, statement)
    return module
  }

  private addImport({ file }: Module, specifier: unknown, name: string): void {
    const url = new URL(String(specifier), pathToFileURL(file))
    if (isAuthorsFile(String(specifier), url.href))
      this.addExport(realpathSync(sourceOf(fileURLToPath(url))), name)
  }

  private addName(module: Module, name: string): void {
    for (const statement of module.program.body) {
      for (const [declared, node] of declarationsOf(statement))
        if (declared === name) this.add(module, node, name)
      if (statement.type !== 'ImportDeclaration') continue
      for (const each of statement.specifiers.filter(({ local }) => local.name === name)) {
        const imported =
          each.type === 'ImportSpecifier'
            ? nameOf(each.imported)
            : each.type === 'ImportDefaultSpecifier'
              ? 'default'
              : '*'
        this.addImport(module, statement.source.value, imported)
      }
    }
  }

  private add(module: Module, declaration: AnyNode, name?: string): void {
    if (module.own.has(declaration)) return
    module.own.set(declaration, name)
    const visit = (node: AnyNode): void => {
      if (node.type === 'Identifier') return this.addName(module, node.name)
      if (node.type === 'ObjectExpression') module.excluded.push(...findExcluded(node))
      for (const child of childrenOf(node)) if (!module.excluded.includes(child)) visit(child)
    }
    visit(declaration)
  }
}

const nameOf = (node: AnyNode): string =>
  node.type === 'Identifier' ? node.name : node.type === 'Literal' ? String(node.value) : ''

/** The names of fields are left out, because they refer to no declaration. */
const childrenOf = (node: AnyNode): readonly AnyNode[] =>
  Object.entries(node)
    .filter(([field]) => !['key', 'property'].includes(field) || ('computed' in node && node.computed))
    .flatMap(([, value]) => [value as unknown].flat().filter(isNode))

const namesIn = (pattern: AnyNode): readonly string[] =>
  pattern.type === 'Identifier' ? [pattern.name] : childrenOf(pattern).flatMap(namesIn)

function declarationsOf(statement: AnyNode): readonly (readonly [name: string, node: AnyNode])[] {
  if (statement.type === 'ExportNamedDeclaration' || statement.type === 'ExportDefaultDeclaration')
    return statement.declaration ? declarationsOf(statement.declaration) : []
  if (statement.type === 'VariableDeclaration')
    return statement.declarations.flatMap((each) => namesIn(each.id).map((name) => [name, each] as const))
  const isNamed = statement.type === 'FunctionDeclaration' || statement.type === 'ClassDeclaration'
  return isNamed && statement.id ? [[statement.id.name, statement]] : []
}

/** An object is taken for a variant if it has `machines` or a `title`. */
function findExcluded({ properties }: ObjectExpression): readonly AnyNode[] {
  const withKey = (keys: readonly string[]) =>
    properties.filter((each) => each.type === 'Property' && keys.includes(nameOf(each.key)))
  return withKey(['machines', 'title']).length > 0 ? withKey(notOfServers) : []
}
