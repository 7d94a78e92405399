/** Reads counterexamples in any format, and writes them in all formats. */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import { InputError } from '../model/input-error.js'
import { formatRequest } from '../report/format-counterexample.js'
import { sequenceMermaid } from '../../diagram/sequence/sequence-mermaid.js'
import { sequenceOf } from '../../diagram/sequence/sequence.js'
import { sequenceSvg } from '../../diagram/sequence/sequence-svg.js'
import { readJson, writeJson } from '../files/counterexample-json.js'
import type { NamedFile } from '../files/named-file.js'
import { lineOfStep, readScenario, writeScenario } from '../files/counterexample-scenario.js'
import { itfOf } from '../traces/itf-trace.js'
import type { TracedState } from '../traces/spec-trace.js'
import { decodeText } from '../../base/text/decode-text.js'
import { isModelFile } from '../model/model-options.js'

interface SaveOptions {
  /** The target folder. Paths in the files are relative to it. */
  readonly folder: string
  /** Distinguishes counterexamples of the same rule (default: 1). */
  readonly number?: number
  /** The states of the path, for the `.itf.json` file. */
  readonly trace?: readonly TracedState[]
}

/** JSON, scenario, SVG, a page with the Mermaid diagram, and an ITF trace. */
export function counterexampleFiles(
  counterexample: Counterexample,
  { folder, number = 1, trace = [] }: SaveOptions,
): NamedFile[] {
  const { request, violation } = counterexample
  const name = counterexampleName(counterexample, number)
  const kept = { ...counterexample, request: requestFrom(request, folder) }
  const sequence = sequenceOf(counterexample)
  const title = `${violation.rule}: ${violation.name} (${formatRequest(request)})`
  const itf = itfOf(trace, { source: `zoospec, model ${request.model}`, description: title })
  return [
    { name: `${name}.json`, text: writeJson(kept) },
    { name: `${name}.txt`, text: writeScenario(kept) },
    { name: `${name}.svg`, text: sequenceSvg(sequence, title) },
    { name: `${name}.md`, text: `# ${title}\n\n\`\`\`mermaid\n${sequenceMermaid(sequence)}\`\`\`\n` },
    ...(trace.length === 0 ? [] : [{ name: `${name}.itf.json`, text: `${JSON.stringify(itf, null, 1)}\n` }]),
  ]
}

/** The name of its files, without an extension. */
export function counterexampleName({ request, violation }: Counterexample, number: number): string {
  const model = basename(request.model).replace(/\.[^.]*$/, '')
  return `${model}-${violation.rule.toLowerCase()}${number === 1 ? '' : `-${number}`}`.replace(
    /[^\w.-]+/g,
    '-',
  )
}

/** The request with paths relative to a folder. */
export function requestFrom(request: ModelRequest, folder: string): ModelRequest {
  const near = (path: string) => {
    const found = relative(resolve(folder), resolve(path)).split(sep).join('/')
    // Behind a link, such as /tmp of macOS, `..` depends on the path by which a reader comes.
    if (followLinks(resolve(followLinks(folder), found)) !== followLinks(path)) return resolve(path)
    // On Windows no relative path leads to another drive.
    return found.startsWith('.') || isAbsolute(found) ? found : `./${found}`
  }
  return withPaths(request, near)
}

/** The real path of a file that may not exist yet. */
function followLinks(path: string): string {
  if (existsSync(path)) return realpathSync(path)
  return dirname(path) === path ? path : resolve(followLinks(dirname(path)), basename(path))
}

/** The request with another path for each file that it names. */
function withPaths(request: ModelRequest, pathOf: (path: string) => string): ModelRequest {
  const { model, variant } = request
  return {
    ...request,
    model: isModelFile(model) ? pathOf(model) : model,
    ...(variant === undefined ? {} : { variant: pathOf(variant) }),
  }
}

/** The folder of the package: it has the variants that the explorer's files name. */
const ownFolder = fileURLToPath(new URL('../../../../', import.meta.url))

/** A counterexample of a thousand steps has a few megabytes. */
const maxFileBytes = 64 << 20

/** Reads a counterexample, JSON or scenario. Its paths are relative to its own folder, the working folder or the package. */
export function readCounterexampleFile(file: string): Counterexample {
  if (!existsSync(file)) throw new InputError(`${file}: there is no such file`)
  if (!statSync(file).isFile())
    throw new InputError(`${file} is a folder; name a counterexample's .json or .txt`)
  if (statSync(file).size > maxFileBytes)
    throw new InputError(
      `${file} has more than ${maxFileBytes >> 20} MiB, so it is no counterexample; name a .json or .txt that zoospec check --out has written`,
    )
  const text = decodeText(readFileSync(file))
  const read = isJson(text) ? readJson(text, file) : readScenario(text, file)
  return { ...read, request: locateRequest(read.request, [dirname(file), '.', ownFolder]) }
}

const isJson = (text: string): boolean => text.trimStart().startsWith('{')

/** The place of a step in a file, for messages. */
export function placeOfStep(file: string, step: number): string {
  const text = decodeText(readFileSync(file))
  return `${file}: ${isJson(text) ? `steps[${step - 1}].action` : `line ${lineOfStep(text, step)}`}`
}

/** The request with paths in the first of some folders that has the file. */
export function locateRequest(request: ModelRequest, folders: readonly string[]): ModelRequest {
  const located = (path: string): string =>
    isAbsolute(path)
      ? path
      : (folders.map((folder) => join(folder, path)).find((found) => existsSync(resolve(found))) ?? path)
  return withPaths(request, located)
}
