/** What `zoospec explore` opens: a page, with the file that it shows and the variant that this needs. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { didYouMean, InputError } from '../../check/model/input-error.js'
import { systems } from '../../check/systems/systems-table.js'
import { isModelFile, readCounterexampleFile } from '../../check/io/counterexample-files.js'
import { decodeEvent } from '../../server/trace/trace-codec.js'
import { isPostmortem } from '../../site/film/opened/postmortem-story.js'
import { decodeText } from '../../base/text/decode-text.js'

export interface OpenedPage {
  /** With what stands behind its `#`. */
  readonly page: string
  readonly file?: { readonly name: string; readonly text: string }
  /** The file of one that the site does not have. */
  readonly variant?: string
  /** The file of a recipe of one's own. */
  readonly recipe?: string
}

/** The site has these. */
const shipped = fileURLToPath(new URL('../../../../spec/variants', import.meta.url))

export function openedVariant(variant: string | undefined): OpenedPage {
  return variant === undefined ? { page: '' } : { page: `explorer.html#${named({ variant })}`, variant }
}

export function openedModel(model: string): OpenedPage {
  if (isModelFile(model)) return { page: `explorer.html#${named({ model })}`, recipe: model }
  const names = systems.map(({ name }) => name)
  if (!names.includes(model))
    throw new InputError(
      `there is no model ${model}${didYouMean(model, names)}; there are ${names.join(', ')}`,
    )
  return { page: `explorer.html#${named({ model })}` }
}

/** A counterexample, a trace, a post-mortem, or the address of a page that somebody else had open. */
export function openedNamed(given: string): OpenedPage {
  if (/^https?:\/\//.test(given)) return openedAddress(new URL(given))
  if (!existsSync(given)) throw new InputError(`there is no file ${given}`)
  if (!statSync(given).isFile())
    throw new InputError(`${given} is a folder; name a counterexample or a trace`)
  const file = { name: basename(given), text: decodeText(readFileSync(given), given) }
  if (isTrace(file.text) || isPostmortem(file.text)) return { page: `#${named({ file: file.name })}`, file }
  // Read here too, so that a mistake in it is said where the command was typed.
  const { model, variant } = readCounterexampleFile(given).request
  if (isModelFile(model) && existsSync(model))
    return { page: `#${named({ file: file.name })}`, file, recipe: model }
  return variant === undefined || dirname(resolve(variant)) === shipped || !existsSync(variant)
    ? { page: `#${named({ file: file.name })}`, file }
    : { page: `#${named({ file: file.name, variant })}`, file, variant }
}

/** All of a path stands behind the `#`, so it can be walked here too. A variant is looked for where the command was typed. */
function openedAddress({ pathname, hash }: URL): OpenedPage {
  const page = basename(pathname) + hash
  const variant = new URLSearchParams(hash.slice(1)).get('variant')
  return variant !== null && isModelFile(variant) && existsSync(variant) ? { page, variant } : { page }
}

const named = (fields: Readonly<Record<string, string>>): string =>
  Object.entries(fields)
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
    .join('&')

/** A server's trace: its first line is an event. */
function isTrace(text: string): boolean {
  const [line = ''] = text.trimStart().split('\n', 1)
  try {
    decodeEvent(line, 1)
    return true
  } catch {
    return false
  }
}
