/**
 * Reads the output of ava's default reporter, line by line. Its TAP reporter is of no use: in ava 7 it crashes at a timeout and at
 * `process.exit`, and keeps only one line of a stack.
 */
import { stripVTControlCharacters } from 'node:util'

export type TestResult =
  /** The title of a failure ends with its message. */
  | { readonly outcome: 'passed' | 'skipped' | 'failed'; readonly title: string }
  /** A line that explains a failure. ava prints differences and stacks when the run ends. */
  | { readonly outcome: 'detail'; readonly line: string }

/** ava has other symbols for terminals without Unicode. */
const outcomes = [
  ['passed', /^ {2}[✔√] ([^]*)/],
  ['skipped', /^ {2}- \[skip\] ([^]*)/],
  [
    'failed',
    /^ {2}(?:[✘×] (?:\[fail\]: )?|- (?=\[todo\])|(?=(?:Uncaught exception|Unhandled rejection) in ))([^]*)/,
  ],
] as const
/** ava puts the module's name before each title, unless it runs only one. */
const inSharedProcess = /^(?:[^›]* › )*?(\w+-(?:quick|long)-\d+) › ([^]*)/
const sharedModule = /\S*\b(\w+-(?:quick|long)-\d+)\.js/
/** The titles of `test/support/begin-file.ts`. */
const heading = /^the (?:serial|concurrent) tests of (test\/\S+)/
/** One such line ends the results, and another one the explanations of failed tests. */
const separator = '  ─'

export class AvaOutput {
  /** The file that is running, for each shared process. */
  private readonly files = new Map<string, string>()
  private isAfterResults = false
  private isExplaining = false
  private hasFailedTest = false

  constructor(private readonly onResult: (result: TestResult) => void) {}

  line(coloured: string): void {
    const line = stripVTControlCharacters(coloured)
    if (line === separator) {
      this.isExplaining = this.hasFailedTest && !this.isAfterResults
      this.isAfterResults = true
      return
    }
    const [outcome, pattern] = outcomes.find(([, each]) => !this.isAfterResults && each.test(line)) ?? []
    if (outcome !== undefined) {
      this.isExplaining = outcome === 'failed'
      this.hasFailedTest ||= /^ {2}[✘×] \[/.test(line)
      this.report(outcome, pattern.exec(line)![1]!)
    } else if (this.isExplaining) {
      this.onResult({ outcome: 'detail', line: this.nameFile(line.replace(inSharedProcess, '  $2')) })
    }
  }

  private report(outcome: 'passed' | 'skipped' | 'failed', text: string): void {
    const [, shared = '', own = text] = inSharedProcess.exec(text) ?? []
    const begun = heading.exec(own)?.[1]
    if (begun !== undefined) return void this.files.set(shared, begun)
    const file = this.files.get(shared)
    const hasPrefix = file !== undefined && !sharedModule.test(text)
    this.onResult({ outcome, title: hasPrefix ? `${file} › ${own}` : this.nameFile(text) })
  }

  /** Replaces the module of a shared process by the file that it was running. */
  private nameFile(text: string): string {
    return text.replace(
      sharedModule,
      (module, name: string) => this.files.get(name) ?? this.files.get('') ?? module,
    )
  }
}
