/** Cases and results as `zoospec/conform` offers them. There, a case has no `kind`: its optional fields imply one. */
import type { Exchange } from './bytes/exchange.js'
import type { CaseBase, Case as SuiteCase } from './case.js'
import type { Crashes } from './crashes/crashes.js'
import type { Replication } from './replication/replication.js'
import type { Result as SuiteResult } from './result.js'
import type { Files } from './storage/files.js'

/** A conformance test: the clients' commands, and the rules that they test. */
export interface Case extends CaseBase {
  /** Instead of steps: bytes, with their paths below a znode. */
  readonly exchange?: (root: string) => Exchange
  /** Instead of steps: crashes while clients write. */
  readonly crashes?: Crashes
  /** @internal Instead of steps: one member is separated from the others. */
  readonly replication?: Replication
  /** Instead of steps: the server starts on these snapshots and logs. */
  readonly files?: () => Files
}

/** The outcome of one case. */
export interface Result extends Omit<SuiteResult, 'case' | 'further' | 'outage'> {
  readonly case: Case
  /** The case's other failures, each with one deviation. A case continues after a wrong detail, so it can have several. */
  readonly further?: readonly Result[]
  /** @internal The failure of a server that was lost while this skipped case ran beside others. */
  readonly outage?: Result
}

/** Converts the cases and results of one run. Callers may compare them by identity, so each has only one public object. */
export class CaseConverter {
  private readonly cases = new Map<SuiteCase, Case>()
  private readonly results = new Map<SuiteResult, Result>()

  toSuiteCase(given: Case): SuiteCase {
    const converted = withKind(given)
    this.cases.set(converted, given)
    return converted
  }

  toPublicResult(result: SuiteResult): Result {
    const converted = this.results.get(result) ?? {
      ...result,
      // The suite makes its own cases for faults.
      case: this.cases.get(result.case) ?? withoutKind(result.case),
      ...(result.further && { further: this.toPublicResults(result.further) }),
      ...(result.outage && { outage: this.toPublicResult(result.outage) }),
    }
    this.results.set(result, converted)
    return converted
  }

  toPublicResults(results: readonly SuiteResult[]): readonly Result[] {
    return results.map((each) => this.toPublicResult(each))
  }
}

export function withoutKind(each: SuiteCase): Case {
  const fields: Case & { kind?: string } = { ...each }
  delete fields.kind
  return fields
}

function withKind(given: Case): SuiteCase {
  // A spread alone would miss the getters of a class.
  const { name, rules, source, destructive, file, steps, exchange, files, crashes, replication } = given
  const base = { ...given, name, rules, source, destructive, file, steps }
  if (exchange !== undefined) return { ...base, kind: 'bytes', exchange }
  if (files !== undefined) return { ...base, kind: 'files', files: files.bind(given) }
  if (crashes !== undefined) return { ...base, kind: 'crashes', crashes }
  if (replication !== undefined) return { ...base, kind: 'replication', replication }
  return { ...base, kind: 'steps' }
}
