/** The coverage signal of `search.ts`: the servers' state transitions in a simulated run, each paired with the faults that were active. */
import type { Fault } from './fault.js'

interface ObservedMember {
  readonly server: { readonly state: string } | undefined
}

export class ReachedStates {
  /** `state -> state [faults]`, once each. */
  readonly turns = new Set<string>()
  private readonly states: string[] = []
  private readonly activeFaults = new Map<Fault['type'], number>()
  private faults = ''
  private isStale = true

  /** A server may have changed its state, so the next `record` compares the states. */
  mayHaveTurned(): void {
    this.isStale = true
  }

  begin(type: Fault['type']): void {
    this.activeFaults.set(type, (this.activeFaults.get(type) ?? 0) + 1)
    this.updateFaultLabel()
  }

  end(type: Fault['type']): void {
    this.activeFaults.set(type, this.activeFaults.get(type)! - 1)
    this.updateFaultLabel()
  }

  /** Records the transitions since the last call. */
  record(members: readonly ObservedMember[]): void {
    if (!this.isStale) return
    this.isStale = false
    for (let at = 0; at < members.length; at++) {
      const state = members[at]!.server?.state ?? 'down'
      const before = this.states[at]
      if (state === before) continue
      this.states[at] = state
      if (before !== undefined) this.turns.add(`${before} -> ${state} [${this.faults}]`)
    }
  }

  private updateFaultLabel(): void {
    this.isStale = true
    this.faults = [...this.activeFaults]
      .flatMap(([type, count]) => (count > 0 ? [type] : []))
      .sort()
      .join(' ')
  }
}
