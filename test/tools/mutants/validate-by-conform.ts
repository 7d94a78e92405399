/**
 * Validates a build of the server as `zoospec conform` does other people's: `node validate-by-conform.js FOLDER`. The suite is this checkout's own,
 * the server the folder's. Prints the first case that finds something, as ava would.
 */
import { join, resolve } from 'node:path'
import { type Case, serverActionsOf, serversOf } from '../../../src/conform/suite/case.js'
import { superDigest } from '../../../src/conform/suite/target/configured.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import type { Result } from '../../../src/conform/suite/result.js'
import { runSuite, type SuiteOptions } from '../../../src/conform/suite/run/index.js'
import type { Address } from '../../../src/conform/suite/target/target.js'
import type * as members from '../../support/members.js'
import type * as ownMachine from '../../support/own-machine.js'
import { timingCases } from '../../../src/conform/suite/oracle/early-answers.js'

/** How long an answer may take, in milliseconds: shorter than the whole run may be. */
const replyTimeout = 5000

const [, , folder = '.'] = process.argv
const support = join(resolve(folder), 'dist/test/support')
const { OwnMachine } = (await import(join(support, 'own-machine.js'))) as typeof ownMachine
const { Members } = (await import(join(support, 'members.js'))) as typeof members

// The server is in this process, and may end it.
process.once('uncaughtException', (error) => {
  console.log(`  ✘ the server ends: ${error.message}`)
  process.exit(1)
})

/** The first case that finds something; undefined where none does. */
function firstBroken(
  where: readonly Address[],
  cases: readonly Case[],
  options: SuiteOptions,
): Promise<string | undefined> {
  return new Promise((found) => {
    const ended = ({ case: { name }, outcome, deviation }: Result): void => {
      if (outcome === 'passed') console.log(`  ✔ ${name}`)
      if (outcome === 'failed') found(`${name}: ${deviation!.why}`)
    }
    runSuite(where, cases, { replyTimeout, ...options, ended }).then(
      () => found(undefined),
      (error: Error) => found(`no case can be played: ${error.message}`),
    )
  })
}

/** What the server is told, and the suite of it. */
const configured = { minSessionTimeout: 1000, maxSessionTimeout: 10_000, enforceQuota: true, superDigest }
const checkInterval = 300

const isAlone = (each: Case): boolean => serverActionsOf(each).length > 0

/** On a server whose machine may lose its power. */
async function onOne(areAlone: boolean): Promise<string | undefined> {
  const control = new OwnMachine({
    ...configured,
    containerCheckIntervalMs: checkInterval,
    extendedTypes: true,
    tickTime: 500,
    // Some mutants are in code that only this setting reaches.
    release: '3.8',
  })
  await control.start()
  const cases = readCases().filter((each) => serversOf(each) === 1 && isAlone(each) === areAlone)
  return firstBroken([{ host: '127.0.0.1', port: control.port }], cases, {
    control,
    destructive: true,
    configured: { ...configured, checkInterval },
  })
}

async function onSlowDisk(): Promise<string | undefined> {
  const delay = 100
  const control = new OwnMachine({}, delay)
  await control.start()
  return firstBroken([{ host: '127.0.0.1', port: control.port }], timingCases(delay), {})
}

async function onSeveral(): Promise<string | undefined> {
  const control = await Members.serving(undefined, 3)
  const cases = readCases().filter(({ file }) => file.endsWith('several-servers.txt'))
  return firstBroken(control.addresses, cases, {})
}

/** Each is mostly waiting: for sessions to end, for a leader to be elected. */
const runs = [onOne(false), onOne(true), onSlowDisk(), onSeveral()].map((run) =>
  run.catch((error: Error) => `the server does not start: ${error.message}`),
)
const broken = await new Promise<string | undefined>((decided) => {
  for (const run of runs) void run.then((found) => found !== undefined && decided(found))
  void Promise.all(runs).then(() => decided(undefined))
})
if (broken !== undefined) console.log(`  ✘ ${broken}`)
// Servers and folders go with the process and the workspace.
process.exit(broken === undefined ? 0 : 1)
