/** The verdict and the exit code of a check, for each kind of evidence. */
// runner: computes
import test from 'ava'
import type { Variant } from '../../../spec/variants/variant.js'
import type { CheckResult } from '../../../src/check/engine/check-result.js'
import type { Verdict } from '../../../src/check/engine/verdict.js'
import type { ProofComparison } from '../../../src/check/proof/within-proof.js'
import { decideVerdict } from '../../../src/check/run/decide-verdict.js'
import type { ApacheResult, Evidence, ModelResult } from '../../../src/check/run/evidence.js'

const requestOf = (model: string) => ({ model, bounds: {} })

function run(
  verdict: Verdict,
  proof?: ProofComparison['verdict'],
  exercised = verdict !== 'not exercised',
): ModelResult {
  const violations = verdict === 'violated' || verdict === 'failed' ? [{}] : []
  const result = { verdict, violations, covered: { transitions: [], exercised } } as unknown as CheckResult
  return {
    request: requestOf('any'),
    result,
    additions: { ...(proof && { proof: { verdict: proof, says: '' } }) },
    violations: [],
    kept: [],
  }
}

/** The second pass, of one model. */
const onApache = (...models: ModelResult[]): ApacheResult => ({
  plan: { requests: [requestOf('again')], remaining: [], changedMachines: [['leader']] },
  models,
})
const passes = onApache(run('holds'))
const needsRepairs = onApache(run('violated'))
const hasKnownBug = { ...run('unfinished'), result: { ...run('unfinished').result, inSpec: [] } }
const mixed = (verdict: Verdict) => ({
  verdict,
  advice: { verdict: 'not known', says: '' } as const,
  runs: [],
})

interface Case extends Evidence {
  /** For each planned model, the machines that the variant changes there. By default, each result is of a change of the leader. */
  readonly changed?: readonly (readonly string[])[]
  readonly remaining?: readonly string[]
  readonly proof?: boolean
}

const holds = [run('holds')]
const [leader, election] = [['leader'], ['election']]

const table: readonly (readonly [title: string, given: Case, decision: string])[] = [
  ['all models hold', { models: [run('holds'), run('holds')] }, 'holds 0 models'],
  ['walks find nothing', { models: [run('found nothing')] }, 'found nothing 0 models'],
  ['a violation outweighs a failure', { models: [run('failed'), run('violated')] }, 'violated 1 models'],
  [
    'a failure outweighs an unfinished run',
    { models: [run('unfinished'), run('failed')] },
    'failed 2 models',
  ],
  ['no model exercises the change', { models: [run('not exercised')] }, 'not exercised 3 models'],
  [
    'another model exercises the same machine',
    { models: [run('not exercised'), run('holds')] },
    'holds 0 models',
  ],
  [
    'another model exercises another machine',
    { models: [run('not exercised'), run('holds')], changed: [election, leader] },
    'not exercised 3 models',
  ],
  [
    'a planned model has no result',
    { models: holds, changed: [leader, leader] },
    'unfinished 3 models model-1',
  ],
  [
    'a remaining model has no result',
    { models: holds, remaining: ['answers'] },
    'unfinished 3 models answers',
  ],
  [
    'a violation makes the remaining models needless',
    { models: [run('violated')], remaining: ['answers'] },
    'violated 1 models',
  ],
  ["Apache's protocol passes too", { models: holds, apache: passes }, 'holds 0 models'],
  ["Apache's protocol is violated", { models: holds, apache: needsRepairs }, 'violated 1 apache'],
  ["Apache's protocol has no result", { models: holds, apache: onApache() }, 'unfinished 3 apache again'],
  [
    "a run on Apache's protocol ends early",
    { models: [run('not exercised'), run('holds')], apache: onApache(run('unfinished')) },
    'unfinished 3 apache',
  ],
  ['unchanged Apache violates a rule', { models: holds, apache: onApache(hasKnownBug) }, 'holds 0 models'],
  ['an effect only on Apache', { models: [run('not exercised')], apache: passes }, 'holds 0 apache'],
  ['an effect only on zoospec', { models: holds, apache: onApache(run('not exercised')) }, 'holds 0 models'],
  [
    'no effect on either protocol',
    { models: [run('not exercised')], apache: onApache(run('not exercised')) },
    'not exercised 3 models',
  ],
  [
    'Apache exercises only one of two machines',
    { models: [run('not exercised'), run('not exercised')], changed: [election, leader], apache: passes },
    'not exercised 3 models',
  ],
  ['a mix is violated', { models: holds, apache: passes, upgrade: mixed('violated') }, 'violated 1 upgrade'],
  [
    'only a mix exercises the change',
    { models: [run('not exercised')], upgrade: mixed('holds') },
    'holds 0 upgrade',
  ],
  ['a departure without --proof', { models: [run('holds', 'leaves')] }, 'holds 0 models'],
  ['--proof, within it', { models: [run('holds', 'within')], proof: true }, 'holds 0 models'],
  [
    '--proof, one model leaves it',
    { models: [run('holds', 'within'), run('holds', 'leaves')], proof: true },
    'holds 3 proof',
  ],
  ['--proof, undecided', { models: [run('holds', 'open')], proof: true }, 'holds 3 proof'],
  ['--proof, nothing was compared', { models: holds, proof: true }, 'holds 3 proof'],
  [
    '--proof, no difference from the spec',
    { models: [run('holds', 'within', false)], proof: true },
    'holds 3 proof',
  ],
  ['--proof keeps a violation', { models: [run('violated', 'leaves')], proof: true }, 'violated 1 models'],
]

for (const [title, given, expected] of table)
  test(`the verdict of a check: ${title}`, (t) => {
    const { changed = given.models.map(() => leader), remaining = [], proof = false } = given
    const plan = {
      requests: changed.map((_, at) => requestOf(`model-${at}`)),
      changedMachines: changed,
      remaining: remaining.map(requestOf),
      variant: {} as Variant,
      proof,
    }
    const { verdict, exitCode, decidedBy, missing } = decideVerdict(plan, given)
    t.is([verdict, exitCode, decidedBy, ...missing].join(' '), expected)
  })
