/** Generates the reference of a machine's variables and events from the types in its `setup`, and from their comments. */
import ts from 'typescript'

export class FieldTables {
  private readonly program: ts.Program
  private readonly checker: ts.TypeChecker

  /** @param files those of all machines, because they share most of their types */
  constructor(files: readonly string[]) {
    const { NodeNext } = ts.ModuleKind
    this.program = ts.createProgram(files, {
      module: NodeNext,
      target: ts.ScriptTarget.ES2025,
      strict: true,
      types: [],
    })
    this.checker = this.program.getTypeChecker()
  }

  /** Markdown tables for the machine in a file: its context, its events, and each record that they contain. */
  format(file: string): readonly string[] {
    const source = this.program.getSourceFile(file)!
    const records = new Set<ts.Symbol>()
    const [context, events] = ['context', 'events'].map((name) => this.findDeclared(source, name))
    const tables = [
      ...(context ? this.formatFields('Variables of its context', context, records) : []),
      ...(events ? this.formatEvents(events, records) : []),
    ]
    // The set grows while it is traversed.
    for (const record of records) {
      const title = `Fields of \`${record.name}\``
      tables.push(
        ...this.formatFields(
          title,
          this.checker.getDeclaredTypeOfSymbol(record),
          records,
          this.commentOf(record),
        ),
      )
    }
    return tables
  }

  /** The type in `types: { context: {} as Type }`. */
  private findDeclared(node: ts.Node, name: string): ts.Type | undefined {
    const isDeclaration =
      ts.isPropertyAssignment(node) && node.name.getText() === name && ts.isAsExpression(node.initializer)
    return isDeclaration
      ? this.checker.getTypeAtLocation(node.initializer)
      : node.forEachChild((child) => this.findDeclared(child, name))
  }

  private formatFields(
    title: string,
    type: ts.Type,
    records: Set<ts.Symbol>,
    comment = '',
  ): readonly string[] {
    const rows = type
      .getProperties()
      .map((field) => [
        `\`${nameOf(field)}\``,
        `\`${this.formatType(field, records)}\``,
        this.commentOf(field),
      ])
    return rows.length === 0
      ? []
      : [`**${title}.** ${comment}`.trim(), table(['name', 'type', 'meaning'], rows)]
  }

  private formatEvents(events: ts.Type, records: Set<ts.Symbol>): readonly string[] {
    const rows = (events.isUnion() ? events.types : [events]).map((event) => {
      const tag = event.getProperty('type')!
      const fields = event.getProperties().filter((field) => field !== tag)
      const comments = fields.map(
        (field) => this.commentOf(field) && `\`${field.name}\`: ${this.commentOf(field)}`,
      )
      return {
        place: tag.declarations![0]!,
        cells: [
          this.checker
            .typeToString(
              this.checker.getTypeOfSymbol(tag),
              undefined,
              ts.TypeFormatFlags.NoTruncation | ts.TypeFormatFlags.InTypeAlias,
            )
            .replaceAll('"', '')
            .replaceAll(' |', ','),
          fields.map((field) => `\`${nameOf(field)}: ${this.formatType(field, records)}\``).join(', '),
          [commentAbove(tag.declarations![0]!.parent), ...comments].filter(Boolean).join(' '),
        ],
      }
    })
    // The compiler orders a union by when it has first seen each member.
    const fileOf = ({ place }: (typeof rows)[number]) => place.getSourceFile().fileName
    rows.sort((a, b) => fileOf(a).localeCompare(fileOf(b), 'en') || a.place.pos - b.place.pos)
    return [
      '**Events.**',
      table(
        ['type', 'fields', 'meaning'],
        rows.map(({ cells }) => cells),
      ),
    ]
  }

  /** A field's type as its source has it. Adds the spec's interfaces that it names to `records`. */
  private formatType(field: ts.Symbol, records: Set<ts.Symbol>): string {
    const { type } = (field.valueDeclaration ?? {}) as { readonly type?: ts.TypeNode }
    if (type === undefined) return this.checker.typeToString(this.checker.getTypeOfSymbol(field))
    const visit = (node: ts.Node): void => {
      const symbol = ts.isTypeReferenceNode(node)
        ? this.checker.getTypeAtLocation(node).getSymbol()
        : undefined
      const [declaration] = symbol?.declarations ?? []
      if (
        declaration &&
        ts.isInterfaceDeclaration(declaration) &&
        !declaration.getSourceFile().isDeclarationFile
      )
        records.add(symbol!)
      node.forEachChild(visit)
    }
    visit(type)
    return oneLine(type.getText().replaceAll(/\/\*[^]*?\*\/|readonly /g, ''))
  }

  private commentOf(symbol: ts.Symbol): string {
    return oneLine(
      ts.displayPartsToString(symbol.getDocumentationComment(this.checker)).replaceAll(link, '`$1`'),
    )
  }
}

const link = /\{@link (.*?)\}/g

const nameOf = ({ name, flags }: ts.Symbol): string => (flags & ts.SymbolFlags.Optional ? `${name}?` : name)

const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').trim()

/** The compiler attaches no comment to a member of a union, so it is read from the text before the member's bar. */
function commentAbove(member: ts.Node): string {
  const before = member.getSourceFile().text.slice(0, member.getStart())
  const comment =
    /^\/\*\*((?:(?!\*\/)[^])*)\*\/\s*\|\s*\(?$/.exec(before.slice(before.lastIndexOf('/**')))?.[1] ?? ''
  return oneLine(comment.replaceAll(/^\s*\*/gm, '').replaceAll(link, '`$1`'))
}

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n')
