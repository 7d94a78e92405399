/** Translates a protocol to JavaScript for one finite world. It shares no code with the evaluator or the prover, which it tests. */
import type { Formula, Sort, AnyTerm } from '../../../spec/proof/logic.js'
import type { Protocol, Step } from '../../../spec/proof/protocol.js'

/** Elements count from 0. A quorum has one bit for each of its servers. */
export interface World {
  readonly servers: number
  readonly EpochQuorum: readonly number[]
  readonly WriteQuorum: readonly number[]
}

export const epochs = 3
const zxidsPerEpoch = 2

export const sizesOf = (world: World): Readonly<Record<Sort, number>> => ({
  Server: world.servers,
  Epoch: epochs,
  Zxid: epochs * zxidsPerEpoch,
  EpochQuorum: world.EpochQuorum.length,
  WriteQuorum: world.WriteQuorum.length,
})

/** A relation has a row for each choice of its first arguments, at most two below 4. The row has a bit for each last argument. */
export type Rows = Int32Array
const rowsPerRelation = 16
export const emptyRows = ({ relations }: Protocol): Rows => new Int32Array(relations.length * rowsPerRelation)
export const firstRowOf = ({ relations }: Protocol, relation: string): number =>
  relations.findIndex(({ id }) => id === relation) * rowsPerRelation

/** Takes the step if its guards hold. @returns whether the rows changed */
export type Move = (rows: Rows, values: readonly number[]) => boolean

export class Compiler {
  constructor(
    private readonly protocol: Protocol,
    private readonly world: World,
  ) {}

  holdsAtStart(formula: Formula): boolean {
    return this.build(`return ${this.formula(formula)}`)(emptyRows(this.protocol), [])
  }

  step({ parameters, guards, effects }: Step): Move {
    const rows = effects.map(({ relation, first }) => this.row(relation, first))
    const values = effects.map(({ sort, holds }) =>
      Array.from(
        { length: sizesOf(this.world)[sort as Sort] },
        (_, bit) => `(${this.formula(holds({ sort, name: `${bit}` }))} << ${bit})`,
      ).join(' | '),
    )
    return this.build(
      [
        ...parameters.map(({ name }, at) => `const ${name} = values[${at}]`),
        ...Object.values(guards).map(({ holds }) => `if (!${this.formula(holds)}) return false`),
        ...values.map((value, at) => `const next${at} = ${value}`),
        'let changed = false',
        ...rows.map((row, at) => `changed ||= ${row} !== next${at}; ${row} = next${at}`),
        'return changed',
      ].join(';\n'),
    )
  }

  private build(body: string): Move {
    // oxlint-disable-next-line typescript/no-implied-eval -- This compiler runs the code that it has generated.
    return new Function('world', `return (rows, values) => { ${body} }`)(this.world) as Move
  }

  private row(relation: string, first: readonly AnyTerm[]): string {
    return `rows[${[firstRowOf(this.protocol, relation), ...first.map((each, at) => `${4 ** at} * ${term(each)}`)].join(' + ')}]`
  }

  private formula(formula: Formula): string {
    switch (formula.is) {
      case 'fact':
        return hasBit(this.row(formula.relation, formula.terms.slice(0, -1)), formula.terms.at(-1)!)
      case 'member':
        return hasBit(`world.${formula.terms[1].sort}[${term(formula.terms[1])}]`, formula.terms[0])
      case 'same':
      case 'upTo':
        return `(${formula.terms.map(term).join(formula.is === 'same' ? ' === ' : ' <= ')})`
      case 'not':
        return `!${this.formula(formula.parts[0]!)}`
      case 'and':
      case 'or':
        return `(${formula.parts.map((part) => this.formula(part)).join(formula.is === 'and' ? ' && ' : ' || ') || formula.is === 'and'})`
      case 'all':
      case 'some': {
        const [sort, ...others] = formula.sorts
        if (sort === undefined) return this.formula(formula.body())
        const parts = Array.from({ length: sizesOf(this.world)[sort as Sort] }, (_, value): Formula => ({
          is: formula.is,
          sorts: others,
          body: (...terms) => formula.body({ sort, name: `${value}` }, ...terms),
        }))
        return this.formula({ is: formula.is === 'all' ? 'and' : 'or', parts })
      }
    }
  }
}

const term = ({ name, epochOf }: AnyTerm): string =>
  epochOf ? `(${term(epochOf)} / ${zxidsPerEpoch} | 0)` : name
const hasBit = (bits: string, bit: AnyTerm): string => `((${bits} >> ${term(bit)} & 1) === 1)`
