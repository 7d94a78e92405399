/** The metrics of one part of the server: each is declared once, with Apache's name, and read as families. */
import { alone, byKey, type Detail, type Family } from './family.js'
import { Summary } from './summary.js'

/** Increased directly, because some are in the path of every request. */
export interface Counter {
  value: number
}

/** A value of its own for each learner or namespace. */
export class KeyedValues<Value> {
  private readonly values = new Map<string, Value>()

  constructor(private readonly create: () => Value) {}

  of(key: string): Value {
    let value = this.values.get(key)
    if (value === undefined) this.values.set(key, (value = this.create()))
    return value
  }

  has(key: string): boolean {
    return this.values.has(key)
  }

  get size(): number {
    return this.values.size
  }

  entries(): ReadonlyMap<string, Value> {
    return this.values
  }
}

interface DeclaredMetric {
  read(): Family
  reset(): void
}

export abstract class MetricGroup {
  private readonly declared: DeclaredMetric[] = []

  families(): readonly Family[] {
    return this.declared.map((each) => each.read())
  }

  reset(): void {
    for (const each of this.declared) each.reset()
  }

  protected counter(name: string, help: string): Counter {
    const counter = { value: 0 }
    this.declared.push({
      read: () => ({ name, type: 'counter', help, samples: alone(counter.value) }),
      reset: () => (counter.value = 0),
    })
    return counter
  }

  protected counters(name: string, help: string): KeyedValues<Counter> {
    const counters = new KeyedValues(() => ({ value: 0 }))
    const samples = () => [...counters.entries()].map(([key, { value }]) => ({ labels: { key }, value }))
    this.declared.push({
      read: () => ({ name, type: 'counter', help, samples: samples() }),
      reset: () => counters.entries().forEach((counter) => (counter.value = 0)),
    })
    return counters
  }

  protected summary(name: string, help: string, detail: Detail = 'median'): Summary {
    const summary = new Summary()
    this.declared.push({
      read: () => ({ name, type: 'summary', help, detail, samples: alone(summary) }),
      reset: () => summary.reset(),
    })
    return summary
  }

  protected summaries(name: string, help: string, detail: Detail = 'median'): KeyedValues<Summary> {
    const summaries = new KeyedValues(() => new Summary())
    this.declared.push({
      read: () => ({ name, type: 'summary', help, detail, samples: byKey(summaries.entries()) }),
      reset: () => summaries.entries().forEach((summary) => summary.reset()),
    })
    return summaries
  }
}
