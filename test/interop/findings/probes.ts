/** Runs that tell whether a release of Apache ZooKeeper has a finding. A run that can't tell throws. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import type { ApacheRelease } from '../../../tools/install/apache-releases.js'
import { cliPath } from '../../support/cli.js'
import { releaseCommand } from '../apache.js'

export interface Probe {
  /** What a reader runs or opens, in Markdown. */
  readonly shownBy: string
  /** The text that selects its conformance case, if it runs one. */
  readonly only?: string
  observe(release: ApacheRelease): Promise<boolean>
}

interface CaseResult {
  readonly name: string
  readonly outcome: 'kept' | 'broken' | 'skipped'
  readonly rule?: string
}

async function outputOf(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const child = spawn(process.execPath, args, {
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])
  return { stdout, stderr }
}

class NoVerdict extends Error {
  constructor(
    rule: string,
    readonly results: readonly CaseResult[],
  ) {
    super(`no verdict on ${rule}: ${JSON.stringify(results, undefined, 2)}`)
  }
}

const maxRunsWithoutVerdict = 20

/**
 * A probe that kills a server while it begins a log. Before 3.9 an empty log prevents the start (BROADCAST-80).
 * Such a run says nothing about the race, so it doesn't count.
 */
export function killing(probe: Probe): Probe {
  const observe = (release: ApacheRelease, run: number): Promise<boolean> =>
    probe.observe(release).catch((error: unknown) => {
      const isDown = error instanceof NoVerdict && error.results.some(({ rule }) => rule === 'BROADCAST-80')
      if (isDown && release.startsWith('3.8.') && run < maxRunsWithoutVerdict)
        return observe(release, run + 1)
      throw error
    })
  return { ...probe, observe: (release) => observe(release, 1) }
}

/** Whether the cases violate the rule. They must all run, and violate no other. */
export function validateCases(results: readonly CaseResult[], rule: string): boolean {
  const broken = results.filter(({ outcome }) => outcome === 'broken')
  if (broken.some((each) => each.rule === rule)) return true
  if (results.length > 0 && results.every(({ outcome }) => outcome === 'kept')) return false
  throw new NoVerdict(rule, results)
}

const quoted = (word: string): string => (/^[\w./-]+$/.test(word) ? word : `"${word}"`)

/** `zoospec conform` with these arguments, which violates `rule` if the release has the finding. */
export function conforming(rule: string, ...args: readonly string[]): Probe {
  const only = args.includes('--only') ? { only: args[args.indexOf('--only') + 1]! } : {}
  return {
    shownBy: `\`${args.map(quoted).join(' ')}\``,
    ...only,
    async observe(release) {
      const launch = ['--launch', releaseCommand(release), '--json']
      const { stdout, stderr } = await outputOf([cliPath, 'conform', ...args, ...launch])
      if (stdout === '') throw new Error(`no report on ${rule}: ${stderr}`)
      return validateCases((JSON.parse(stdout) as { results: CaseResult[] }).results, rule)
    },
  }
}

/** A scenario on three servers, which violates `rule` if the release has the finding. */
export function replaying(rule: string, scenario: string): Probe {
  const args = ['peer', '--real', '3', '--scenario', scenario]
  return {
    shownBy: `\`${args.join(' ')}\``,
    async observe(release) {
      const { stdout, stderr } = await outputOf([
        cliPath,
        'conform',
        ...args,
        '--launch',
        releaseCommand(release),
        '--json',
      ])
      if (stdout === '') throw new Error(`no report on ${rule}: ${stderr}`)
      const { broken } = JSON.parse(stdout) as { broken: { rule: string } | null }
      return validateCases(
        [{ name: scenario, outcome: broken === null ? 'kept' : 'broken', ...broken }],
        rule,
      )
    },
  }
}

/** Tests of `test/interop` that pass only if the release has the finding. `title` is ava's pattern. */
export function testing(file: string, title: string): Probe {
  return {
    shownBy: `\`test/interop/${file}.test.ts\``,
    async observe(release) {
      const args = ['dist/tools/test-runner/run-tests.js', `dist/test/interop/${file}.test.js`]
      const { stdout, stderr } = await outputOf([...args, '--match', title], { APACHE: release })
      if (/^[1-9]\d* passed, 0 failed, 0 skipped$/m.test(stdout)) return true
      throw new Error(`no verdict on ${title}: ${stdout}${stderr}`)
    },
  }
}

/** A function of `situations.ts`. */
export const staging = (observe: Probe['observe']): Probe => ({
  shownBy: `\`${observe.name}\` in \`test/interop/findings\``,
  observe,
})
