/**
 * The interning tables of `recipe-space.ts`: integer ids for the clients, the service and the counters in a recipe's model. The
 * methods memoize the canonicalizations of `recipe-reductions.ts`, and take and return such ids.
 */
import type { RecipeStep } from '../../../../spec/recipes/recipe-world.js'
import { numberText } from '../../../../spec/recipes/znodes.js'
import { Column, PairTable, TupleTable } from '../../values/int-tables.js'
import { Interner } from '../../values/interner.js'
import {
  numbersFromOne,
  numbersIn,
  ownTextOf,
  textOfClient,
  withClientsAt,
  withNumbers,
} from './recipe-reductions.js'
import type { RecipeCounts } from './recipe-counts.js'
import type { ModelledClient, RecipeParts, RecipeState } from './recipe-model.js'

type Service = Pick<RecipeState, 'znodes' | 'next'>
/** The counters, and the violations of the last step. */
type StepRecord = RecipeCounts & Pick<RecipeState, 'broken'>

/** The largest sequence number that fits into a bit set. */
const maxNumbers = 30
/** Stands for a step that the bounds no longer allow. */
export const refused = 2 ** 31 - 1
/** Replaces the bit set if a sequence number doesn't fit. -1 is taken: the memo tables return it for a miss. */
export const tooMany = -2

/** An interning table that also tracks the sequence numbers in each value. */
class Part<Value> extends Interner<Value> {
  private readonly sets = new Column()
  private readonly renamed = new PairTable()

  /** The sequence numbers in the value with this id, as a bit set; {@link tooMany} if one exceeds {@link maxNumbers}. */
  numbersIn(number: number): number {
    const known = this.sets.get(number)
    if (known !== -1) return known
    const all = numbersIn(this.value(number)).map(Number)
    const set = all.some((each) => each > maxNumbers)
      ? tooMany
      : all.reduce((bits, each) => bits | (1 << (each - 1)), 0)
    this.sets.set(number, set)
    return set
  }

  /** Renumbers a value's sequence numbers: if the bit set `used` has 2, 5 and 6, they become 1, 2 and 3. */
  fromOne(number: number, used: number): number {
    if (this.numbersIn(number) === 0) return number
    const known = this.renamed.get(number, used)
    if (known !== -1) return known
    const renamed = this.intern(withNumbers(this.value(number), numbersFromOne(textsOf(used))))
    this.renamed.add(number, used, renamed)
    return renamed
  }
}

const textsOf = (set: number): readonly string[] =>
  Array.from({ length: maxNumbers }, (_, at) => at)
    .filter((at) => (set & (1 << at)) !== 0)
    .map((at) => numberText(at + 1))

export class RecipeValues {
  readonly clients = new Part<ModelledClient>()
  readonly service = new Part<Service>()
  readonly recorded = new Part<StepRecord>()
  private readonly counted = new PairTable()
  private readonly behind = new Column()
  private readonly lags = new Column()
  private readonly bounded = new Column()
  private readonly recent = new Column()
  private readonly texts: string[] = []
  private readonly ownTexts: string[] = []
  private readonly places: TupleTable
  private readonly moved = new PairTable()

  /** @param n the number of clients */
  constructor(
    private readonly n: number,
    private readonly parts: Pick<RecipeParts, 'lag' | 'counted'>,
  ) {
    this.places = new TupleTable(n)
  }

  /** The counters after a step; {@link refused} if the bounds disable it. */
  afterStep(recorded: number, code: number, step: RecipeStep): number {
    const known = this.counted.get(recorded, code)
    if (known !== -1) return known
    const value = this.recorded.value(recorded)
    const counts = this.parts.counted(value, step)
    const number = counts === null ? refused : this.recorded.intern({ ...value, ...counts })
    this.counted.add(recorded, code, number)
    return number
  }

  /** The client after a write of another: its server may be behind by one more. */
  afterWrite(client: number): number {
    const known = this.behind.get(client)
    if (known !== -1) return known
    const value = this.clients.value(client)
    const number = this.clients.intern({ ...value, lag: value.lag + 1 })
    this.behind.set(client, number)
    return number
  }

  /** The client with a server that is no more writes behind than the bounds allow. */
  within(client: number): number {
    const known = this.bounded.get(client)
    if (known !== -1) return known
    const value = this.clients.value(client)
    const number =
      value.lag > this.parts.lag ? this.clients.intern({ ...value, lag: this.parts.lag }) : client
    this.bounded.set(client, number)
    return number
  }

  /** How many writes the client's server may be behind. */
  lagOf(client: number): number {
    const known = this.lags.get(client)
    if (known !== -1) return known
    const { lag } = this.clients.value(client)
    this.lags.set(client, lag)
    return lag
  }

  /** The service without the znodes that no server shows any more. @param oldest the largest lag of a client */
  upTo(service: number, oldest: number): number {
    const at = service * (this.parts.lag + 1) + oldest
    const known = this.recent.get(at)
    if (known !== -1) return known
    const value = this.service.value(service)
    const number = this.service.intern({ ...value, znodes: value.znodes.slice(0, oldest + 1) })
    this.recent.set(at, number)
    return number
  }

  /** The text that decides the order of clients, without their znodes. */
  textOf(client: number): string {
    return (this.texts[client] ??= textOfClient(this.clients.value(client)))
  }

  /** The sort key of a client's znodes. */
  ownTextOf(service: number, client: number): string {
    return (this.ownTexts[service * this.n + client] ??= ownTextOf(
      this.service.value(service).znodes,
      client,
    ))
  }

  /** The service after clients have changed places. */
  withClientsAt(service: number, place: Int32Array): number {
    const places = this.places.intern(place)
    const known = this.moved.get(service, places)
    if (known !== -1) return known
    const value = this.service.value(service)
    const number = this.service.intern({ ...value, znodes: withClientsAt(value.znodes, [...place]) })
    this.moved.add(service, places, number)
    return number
  }
}
