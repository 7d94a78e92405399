/** Model-checks two versions of the spec at the same bounds, for `zoospec diff`. It selects the models that run a changed machine. */
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import type { EngineOptions } from '../engine/engine-options.js'
import type { Engine } from '../run/context.js'
import type { ModelRequest } from '../model/counterexample.js'
import { withFinalPass, withinFinalPass } from '../model/final-pass.js'
import { defaultsOf, type ModelOption, modelsFor } from '../model/model-options.js'
import type { VersionComparison } from '../diff/format-comparison.js'
import type { CheckResult, Progress } from '../engine/check-result.js'
import type { Version } from '../diff/spec-version.js'

/**
 * The models and bounds to check in both versions. A variant can name its model. Otherwise they are those that run a `changed`
 * machine, or, if none is changed, those of the added invariants.
 */
function requestsOf(
  changed: readonly string[],
  models: readonly ModelOption[],
  versions: readonly Version[],
): readonly ModelRequest[] {
  const declaredBounds: Readonly<Record<string, number | boolean | string>> = Object.assign(
    {},
    ...versions.map(({ variant }) => variant?.bounds ?? {}),
  )
  const validated = versions
    .flatMap(({ variant }) => variant?.invariants ?? [])
    .map(({ model }): string => model)
  const named =
    declaredBounds['model'] === undefined
      ? changed.length === 0
        ? validated
        : null
      : [declaredBounds['model']]
  const asked =
    named === null
      ? modelsFor(models, changed, Object.keys(declaredBounds))
      : models.filter(({ name }) => named.includes(name))
  const all = versions.reduce(
    (chosen, { variant }) => (variant ? withFinalPass(chosen, variant, models) : chosen),
    asked,
  )
  const requests = all.map(({ name, bounds }) => ({
    model: name,
    bounds: {
      ...defaultsOf({ bounds }),
      ...Object.fromEntries(Object.entries(declaredBounds).filter(([bound]) => Object.hasOwn(bounds, bound))),
    },
  }))
  return requests.map((request) => withinFinalPass(request, asked, models))
}

export async function compareVersions(
  on: Engine,
  versions: readonly [Version, Version],
  changed: readonly string[],
  options: EngineOptions,
  onProgress: (progress: Progress) => void,
  signal: AbortSignal,
): Promise<readonly VersionComparison[]> {
  const verdicts: VersionComparison[] = []
  for (const request of requestsOf(changed, on.models, versions)) {
    const verdictOf = async ({ variant, name, built }: Version): Promise<CheckResult | string> => {
      if (signal.aborted) return 'not checked'
      if (built !== undefined) return checkElsewhere(built, request, signal)
      return on.runCheck(
        variant === undefined ? request : { ...request, variant: name },
        options,
        onProgress,
        signal,
      )
    }
    verdicts.push({ request, verdicts: [await verdictOf(versions[0]), await verdictOf(versions[1])] })
  }
  return verdicts
}

/** Runs another checkout's own checker. */
async function checkElsewhere(
  built: string,
  request: ModelRequest,
  signal: AbortSignal,
): Promise<CheckResult | string> {
  const bounds = Object.entries(request.bounds).flatMap(([name, bound]) => {
    if (typeof bound !== 'boolean') return [`--${name}`, String(bound)]
    return [bound ? `--${name}` : `--no-${name}`]
  })
  const command = [join(built, 'src/cli/main.js'), 'check', '--json', '--model', request.model, ...bounds]
  const child = spawn(process.execPath, command, { stdio: ['ignore', 'pipe', 'pipe'], signal })
  const text = { out: '', error: '' }
  child.stdout.on('data', (bytes: Buffer) => (text.out += bytes.toString()))
  child.stderr.on('data', (bytes: Buffer) => (text.error += bytes.toString()))
  const why = await new Promise<string>((done) => {
    child.on('error', (error) => done(error.message))
    child.on('close', () => done(text.error.split('\n')[0] ?? ''))
  })
  const [line] = text.out.split('\n').filter((each) => each.startsWith('{'))
  return line === undefined ? `its checker printed no result: ${why}` : (JSON.parse(line) as CheckResult)
}
