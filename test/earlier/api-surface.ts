/**
 * Lists what a built checkout's public modules offer: exports, the members of every type that they reach, and the names in their machines.
 * To pin a release, run `node dist/test/earlier/api-surface.js CHECKOUT [EARLIER_PIN…] | gzip -9n > api.txt.gz`.
 * With `--required` in place of the earlier pins, it prints `required.txt.gz`: the members that a program had to give each type.
 * With `--machines`, it prints `machines.txt.gz`: the order of transitions, and the events of guards and actions.
 *
 * A line of a pin is a path, a colon, and the names at its end. In a path, `()` is a call's result, `(0)` a parameter, `<0>` a type
 * argument, `[]` a record's value, and `X.y` a member of the case X of a union. A path with `=` after its module leads through values, not types.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { gunzipSync } from 'node:zlib'
import ts from 'typescript'
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { type Line, listEventsOfFunctions, listTransitions } from './machine-surface.js'

type Edge = readonly [name: string, type: ts.Type]

export const readPin = (file: string): readonly Line[] =>
  gunzipSync(readFileSync(file))
    .toString()
    .trim()
    .split('\n')
    .map((line) => line.split(': '))
    .map(([path, names]) => [path!, names!.split(' ')])

/** As `docs/importing.md` defines them. */
const publicInSpec = /(-machine|-types|-actions|-guards|^notation\/named|^vocabulary\/.*)\.js$/

function findPublicModules(checkout: string): ReadonlyMap<string, string> {
  const { exports } = JSON.parse(readFileSync(resolve(checkout, 'package.json'), 'utf8')) as {
    exports: Record<string, { default: string }>
  }
  const entries = Object.keys(exports).filter((name) => !name.startsWith('./spec/'))
  const inSpec = readdirSync(resolve(checkout, 'dist/spec'), { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => publicInSpec.test(file))
    .sort()
  return new Map([
    ...entries.map((name) => [name, resolve(checkout, exports[name]!.default)] as const),
    ...inSpec.map((file) => [`./spec/${file.slice(0, -3)}`, resolve(checkout, 'dist/spec', file)] as const),
  ])
}

export class ApiSurface {
  private readonly modules: ReadonlyMap<string, string>
  private readonly program: ts.Program
  private readonly checker: ts.TypeChecker

  constructor(checkout: string) {
    this.modules = findPublicModules(checkout)
    const options = {
      strict: true,
      module: ts.ModuleKind.NodeNext,
      lib: ['lib.es2023.d.ts'],
      types: ['node'],
    }
    this.program = ts.createProgram([...this.modules.values()].map(declarationsOf), options)
    this.checker = this.program.getTypeChecker()
  }

  /** Each type is listed once, at its shortest path. */
  private listTypes(): readonly { readonly path: string; readonly edges: readonly Edge[] }[] {
    const queue = [...this.modules.keys()].map((module) => ({ path: module, edges: this.exportsOf(module) }))
    const seen = new Set<ts.Type>()
    for (const { path, edges } of queue)
      for (const [name, type] of edges) {
        // Generic types can expand without end.
        if (seen.has(type) || path.split(' ').length > 12) continue
        seen.add(type)
        // A single literal is a discriminant, or a constant's value.
        if (type.isStringLiteral()) continue
        queue.push({ path: `${path} ${name}`, edges: this.edgesOf(type) })
      }
    return queue
  }

  async list(): Promise<readonly Line[]> {
    const types = this.listTypes().map(({ path, edges }): Line => [
      path,
      [...new Set(edges.map(([name]) => name))].filter((name) => !/^[(<[]/.test(name)),
    ])
    return [...types, ...(await this.listValues())].filter(([, names]) => names.length > 0)
  }

  /** The names of a pin that this checkout lacks, with their paths. */
  async findMissing(pin: readonly Line[]): Promise<readonly string[]> {
    const values = new Map(await this.listValues(Object.getOwnPropertyNames))
    return pin.flatMap(([path, names]) => {
      const found = values.get(path) ?? this.follow(path).map(([name]) => name)
      return names.filter((name) => !found.includes(name)).map((name) => `${path}: ${name}`)
    })
  }

  /** The shapes of each type. A shape has the required members of one case of a union, joined by commas. */
  listRequired(): readonly Line[] {
    return [...new Set(this.listTypes().map(({ path }) => path))]
      .map((path): Line => [path, [...new Set(this.findShapes(path).map((shape) => shape.join() || '-'))]])
      .filter(([, shapes]) => shapes.length > 0)
  }

  /** The members that this checkout requires, and that a value of a pinned shape lacks. */
  findNewlyRequired(pin: readonly Line[]): readonly string[] {
    return pin.flatMap(([path, pinned]) => {
      const shapes = this.findShapes(path)
      return pinned.flatMap((shape) => {
        const given = shape.split(',')
        const [fewest = []] = shapes
          .filter(([first]) => caseOf(first) === caseOf(given[0]))
          .map((names) => names.filter((name) => !given.includes(name)))
          .sort((one, other) => one.length - other.length)
        return fewest.map((name) => `${path}: ${name}`)
      })
    })
  }

  /** The transitions of each state and event in their order, and the events of each guard and action. */
  async listMachines(): Promise<readonly Line[]> {
    const lines: Line[] = []
    const seen = new Set<unknown>()
    for (const [module, file] of this.modules) {
      if (!module.endsWith('-machine')) continue
      const exports = (await import(pathToFileURL(file).href)) as Record<string, Partial<AnyStateMachine>>
      for (const [name, type] of new Map(this.exportsOf(module))) {
        const root = exports[name]?.root
        if (root === undefined || seen.has(root)) continue
        seen.add(root)
        lines.push(...listTransitions(name, root), ...listEventsOfFunctions(name, type, this.checker))
      }
    }
    return lines
  }

  private findShapes(path: string): readonly (readonly string[])[] {
    const steps = path.split(' ')
    const last = steps.pop()
    return this.follow(steps.join(' '))
      .flatMap(([name, type]) => (name !== last ? [] : type.isUnion() ? type.types : [type]))
      .filter(isConstructible)
      .flatMap((type) => {
        const required = type.getProperties().filter(({ flags }) => !(flags & ts.SymbolFlags.Optional))
        const names = byCase(
          required.map((each) => [escape(each.name), this.checker.getTypeOfSymbol(each)]),
        ).map(([name]) => name)
        const cases = names.length === 0 ? [''] : [...new Set(names.map(caseOf))]
        return cases.map((each) => names.filter((name) => caseOf(name) === each))
      })
  }

  private follow(path: string): readonly Edge[] {
    const [module, ...steps] = path.split(' ')
    return steps.reduce(
      (edges, step) =>
        [...new Set(edges.flatMap(([name, type]) => (name === step ? [type] : [])))].flatMap((type) =>
          this.edgesOf(type),
        ),
      this.exportsOf(module!),
    )
  }

  private exportsOf(module: string): readonly Edge[] {
    const { checker } = this
    const file = this.program.getSourceFile(declarationsOf(this.modules.get(module) ?? ''))
    if (file === undefined) return []
    return checker.getExportsOfModule(checker.getSymbolAtLocation(file)!).flatMap((exported): Edge[] => {
      const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported
      const types = [checker.getDeclaredTypeOfSymbol(symbol), checker.getTypeOfSymbol(symbol)]
      return types.map((type) => [exported.name, type])
    })
  }

  private edgesOf(type: ts.Type): readonly Edge[] {
    const { checker } = this
    if (type.isStringLiteral())
      return /^[\w -]{1,30}$/.test(type.value) ? [[`'${escape(type.value)}'`, type]] : []
    if (type.isUnion()) return type.types.flatMap((each) => this.edgesOf(each))
    if (!(type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection))) return []
    const { objectFlags } = type as ts.ObjectType
    if (objectFlags & ts.ObjectFlags.Reference && (checker.isTupleType(type) || isForeign(type.symbol)))
      // Two are enough for a map, and for a machine's context and events.
      return checker
        .getTypeArguments(type as ts.TypeReference)
        .slice(0, 2)
        .map((each, at) => [`<${at}>`, each])
    const members = type
      .getProperties()
      .filter(isPublic)
      .map((each): Edge => [escape(each.name), checker.getTypeOfSymbol(each)])
    const calls = [...type.getCallSignatures(), ...type.getConstructSignatures()].flatMap((call): Edge[] => [
      ['()', call.getReturnType()],
      ...call.parameters.flatMap((each, at): Edge[] =>
        isPublic(each) ? [[`(${at})`, checker.getTypeOfSymbol(each)]] : [],
      ),
    ])
    const values = checker.getIndexInfosOfType(type).map((each): Edge => ['[]', each.type])
    return [...byCase(members), ...(isForeign(type.symbol) ? [] : calls), ...values]
  }

  /** @param keysOf whether aliases of states count */
  private async listValues(keysOf: (states: object) => string[] = Object.keys): Promise<readonly Line[]> {
    const listStates = (path: string, { states, transitions }: AnyStateNode): Line[] => [
      [path, [...keysOf(states), ...transitions.keys()].map(escape)],
      ...keysOf(states).flatMap((name) => listStates(`${path} ${name}`, states[name]!)),
    ]
    const lines: Line[] = []
    for (const [module, file] of this.modules) {
      const exports = (await import(pathToFileURL(file).href)) as Record<
        string,
        Partial<AnyStateMachine> | null
      >
      lines.push([`${module} =`, Object.keys(exports)])
      for (const [name, value] of Object.entries(exports)) {
        if (!value?.root || !value.implementations) continue
        const path = `${module} = ${name}`
        lines.push(...listStates(path, value.root))
        for (const kind of ['guards', 'actions'] as const)
          lines.push([`${path} (${kind})`, Object.keys(value.implementations[kind])])
      }
    }
    return lines
  }
}

const declarationsOf = (file: string): string => file.replace(/\.js$/, '.d.ts')
const escape = (name: string): string => name.replaceAll(' ', '_').replace(/@\d+$/, '')

const isForeign = (symbol: ts.Symbol | undefined): boolean =>
  symbol?.declarations?.some((each) => each.getSourceFile().fileName.includes('/node_modules/')) === true

const isPublic = (member: ts.Symbol): boolean =>
  !isForeign(member) &&
  !member.name.startsWith('#') &&
  !member.getJsDocTags().some(({ name }) => name === 'hidden' || name === 'internal') &&
  !member.declarations?.some((each) => ts.getCombinedModifierFlags(each) & ts.ModifierFlags.Private)

/** Whether a program can write a value of the type: it isn't a class, the inferred type of a constant, or a library's. */
const isConstructible = (type: ts.Type): boolean =>
  (type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) !== 0 &&
  !(type.symbol?.flags & ts.SymbolFlags.Class) &&
  !type.symbol?.declarations?.some((each) => ts.findAncestor(each, ts.isVariableDeclaration)) &&
  type.getProperties().length > 0 &&
  !type.getProperties().some(isForeign)

const caseOf = (name = ''): string => name.slice(0, name.lastIndexOf('.') + 1)

/** Prefixes members with their discriminant, so that one case of a union can't stand in for another. */
function byCase(members: readonly Edge[]): readonly Edge[] {
  const [, tag] = members.find(([name]) => name === 'type') ?? members.find(([name]) => name === 'op') ?? []
  const cases = (tag?.isUnion() ? tag.types : [tag]).filter((each) =>
    each?.isStringLiteral(),
  ) as ts.StringLiteralType[]
  if (cases.length === 0) return members
  return cases.flatMap(({ value }) => members.map(([name, type]): Edge => [`${escape(value)}.${name}`, type]))
}

if (process.argv[1] === import.meta.filename) {
  const [checkout = '.', ...pins] = process.argv.slice(2)
  const surface = new ApiSurface(checkout)
  const whole =
    pins[0] === '--required'
      ? surface.listRequired()
      : pins[0] === '--machines'
        ? await surface.listMachines()
        : undefined
  const known = new Set(
    (whole ? [] : pins).flatMap(readPin).flatMap(([path, names]) => names.map((name) => `${path} ${name}`)),
  )
  for (const [path, names] of whole ?? (await surface.list())) {
    const added = names.filter((name) => !known.has(`${path} ${name}`))
    if (added.length > 0) console.log(`${path}: ${added.join(' ')}`)
  }
}
