/** Reads the results in ava's TAP, line by line. */
import { createRequire } from 'node:module'
import type * as Yaml from 'yaml'

export type TestResult =
  | { readonly outcome: 'passed' | 'skipped'; readonly title: string }
  /** `report` has the test's log and its error. */
  | { readonly outcome: 'failed'; readonly title: string; readonly report: string }

/** The YAML below a failed test. */
interface Diagnosis {
  readonly message?: string
  readonly formatted?: string
  readonly details?: Readonly<Record<string, string>>
  readonly trace?: string
}

/** ava puts the module's name before each title, unless it runs only one. */
const inSharedProcess = /^(?:[^›]* › )*?(\w+-(?:quick|long)-\d+) › ([^]*)/
/** The titles of `test/support/begin-file.ts`. */
const heading = /^the (?:serial|concurrent) tests of (test\/\S+)$/

export class TapResults {
  /** The file whose turn it is, for each shared process. */
  private readonly files = new Map<string, string>()
  private failure: { readonly title: string; readonly lines: string[] } | undefined

  constructor(private readonly onResult: (result: TestResult) => void) {}

  line(line: string): void {
    const [, not, text, skip] = /^(not )?ok \d+ - ([^]*?)( # SKIP)?$/.exec(line) ?? []
    if (text !== undefined || /^( {2}\.\.\.|1\.\.\d+)$/.test(line)) this.end()
    if (text === undefined) return void this.failure?.lines.push(line)
    const [, shared = '', own = text] = inSharedProcess.exec(text) ?? []
    const begun = heading.exec(own)?.[1]
    if (begun !== undefined) return void this.files.set(shared, begun)
    const file = this.files.get(shared)
    const title = file === undefined ? text : `${file} › ${own}`
    if (not === undefined) this.onResult({ outcome: skip === undefined ? 'passed' : 'skipped', title })
    else this.failure = { title, lines: [] }
  }

  /** Reports the failure whose lines were being read. */
  end(): void {
    if (this.failure === undefined) return
    const { title, lines } = this.failure
    this.failure = undefined
    const [log = '', yaml] = lines.join('\n').split(/^ {2}---$/m)
    const parts = [log.replaceAll(/^# {0,3}/gm, ''), ...(yaml === undefined ? [] : describe(yaml))]
    const report = parts
      .map((part) => part.trimEnd())
      .filter((part) => part !== '')
      .join('\n\n')
    this.onResult({ outcome: 'failed', title, report })
  }
}

function describe(yaml: string): readonly string[] {
  // A run without a failure saves the time for loading it.
  const { parseDocument } = createRequire(import.meta.url)('yaml') as typeof Yaml
  const document = parseDocument(yaml)
  if (document.errors.length > 0 || document.contents === null) return [yaml]
  const { message = '', formatted = '', details = {}, trace = '' } = document.toJS() as Diagnosis
  return [message, formatted, ...Object.entries(details).map((entry) => entry.join('\n')), trace]
}
