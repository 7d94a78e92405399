/** The work queue of `run-suite.ts` for cases that need exclusive use of a server. It groups them by zoo.cfg, since each change costs a restart. */

export class CaseQueue<T> {
  /** Cases by their lines of zoo.cfg. A group moves to the end when a server switches to it, so the next server picks another. */
  private readonly groups: Map<string, T[]>

  constructor(cases: readonly T[], linesOf: (each: T) => readonly string[]) {
    this.groups = Map.groupBy(cases, (each) => linesOf(each).join())
  }

  /**
   * Takes a case that needs no restart, or else one of another group. @param lines the server's current extra lines of zoo.cfg
   */
  take(lines: readonly string[] = []): T | undefined {
    const fitting = this.groups.get(lines.join())?.shift()
    if (fitting !== undefined) return fitting
    for (const [key, group] of this.groups) {
      if (group.length === 0) continue
      this.groups.delete(key)
      this.groups.set(key, group)
      return group.shift()
    }
    return undefined
  }
}
