/** `zoospec explore`: the site on this machine, with what was named opened. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import open from 'open'
import { decodeText } from '../../base/text/decode-text.js'
import { readCounterexampleFile } from '../../check/io/counterexample-files.js'
import { isProcedureFile, isModelFile } from '../../check/model/model-options.js'
import { loadModel, loadProcedure } from '../../check/io/model-file.js'
import { importFile } from '../../check/io/source-file.js'
import { loadVariant } from '../../check/io/variant-file.js'
import { InputError, didYouMean } from '../../check/model/input-error.js'
import { apiPages } from '../../site/io/api-pages.js'
import { rebuildStaleSite } from '../../site/io/rebuild-site.js'
import { serveSite } from '../../site/io/serve-site.js'
import { isSiteBuilt } from '../../site/io/site-archive.js'
import { procedureModule, variantModules } from '../../site/io/variant-modules.js'
import { detectKind } from '../../site/file-kind.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { untilInterrupted, whenAborted } from '../terminal/interrupt.js'
import { UsageError } from '../usage.js'

export const syntax = defineSyntax({
  usage: 'explore [FILE] [--model NAME | --variant FILE]',
  about: `Opens a browser in which you can watch servers elect a leader and commit writes, and read the rules and state diagrams.
With FILE, it plays that file as an animation. FILE can be a counterexample from check --out, a trace from serve, proxy or
simulate --trace, or the output of postmortem --json. A page's address records what you see, so you can share it.
Only this machine can reach the pages. Ctrl-C stops the web server.`,
  positional: { max: 1 },
  flags: {
    model: flag.inputFile(
      'NAME',
      "step through this model, which is a part of the spec such as election or lock (default: ensemble). NAME can also be a file with your own client recipe, or a .txt file with an operator's steps for changing the members",
    ),
    variant: flag.checkedFile(
      'FILE',
      'step through the spec with the protocol change in FILE applied, using the numbers of servers, writes and faults that FILE specifies',
    ),
    port: flag.whole('N', 'serve the pages on this port (default: any free port)', { min: 0, max: 65_535 }),
    'no-open': flag.toggle('print the address without opening a browser'),
  },
})

const site = fileURLToPath(new URL('../../../site/', import.meta.url))

export function main(args: readonly string[]): Promise<number> {
  return untilInterrupted((signal) => exploreUntil(args, signal, (text) => process.stdout.write(text)))
}

export async function exploreUntil(
  args: readonly string[],
  signal: AbortSignal,
  write: (text: string) => void,
): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const [file] = positional
  const { model, variant: variantFile, port = 0 } = flags
  if ([file, model, variantFile].filter((each) => each !== undefined).length > 1)
    throw new UsageError('a file, --model and --variant each select the model: use only one of them')
  const opened =
    file !== undefined
      ? openedNamed(file)
      : model !== undefined
        ? await openedModel(model)
        : openedVariant(variantFile)
  const { variant, recipe } = opened
  // Load the user's files here too, so that their errors appear in the terminal and not only in the browser.
  if (variant !== undefined) await loadVariant(variant)
  const isProcedure = recipe !== undefined && isProcedureFile(recipe)
  const isRecipe = recipe !== undefined && !isProcedure && (await hasRecipe(recipe))
  if (isProcedure) loadProcedure({ model: recipe, bounds: {} })
  else if (model !== undefined && recipe !== undefined && !isRecipe)
    throw new InputError(`${recipe}: the explorer needs export const recipe`)
  const modules = isProcedure
    ? procedureModule(recipe)
    : isRecipe
      ? variantModules(recipe, 'recipe')
      : variant === undefined
        ? () => null
        : variantModules(variant)
  const checkout = resolve(site, '../..')
  if (!rebuildStaleSite(checkout)) throw new InputError('the site could not be built: fix the error above')
  if (!isSiteBuilt(site)) throw new InputError(`${site} is missing: install zoospec again`)
  const api = apiPages(checkout, signal)
  const served = await serveSite(site, port, (path) =>
    path === `opened/${opened.file?.name}` ? opened.file!.text : (modules(path) ?? api(path)),
  )
  const address = served.address + opened.page
  write(`${address}\n`)
  // The address has been printed, so a machine without a browser loses nothing.
  if (!flags['no-open'] && process.stdout.isTTY) await open(address).catch(() => {})
  await whenAborted(signal)
  await served.close()
  return 0
}

/** Whether a file exports a recipe, and not another model. Throws an InputError for one with a mistake. */
async function hasRecipe(file: string): Promise<boolean> {
  await loadModel({ model: file, bounds: {} })
  return 'recipe' in (await importFile(file, 'model'))
}

// What `zoospec explore` opens: a page, with the file that it shows and the variant that this needs.

interface OpenedPage {
  /** The page's path with its URL fragment. */
  readonly page: string
  readonly file?: { readonly name: string; readonly text: string }
  /** The file of a variant that isn't built into the site. */
  readonly variant?: string
  /** The file of the user's own recipe, procedure or model. */
  readonly recipe?: string
}

/** The variants that are built into the site. */
const shipped = fileURLToPath(new URL('../../../../spec/variants', import.meta.url))

function openedVariant(variant: string | undefined): OpenedPage {
  return variant === undefined ? { page: '' } : { page: `explorer.html#${named({ variant })}`, variant }
}

async function openedModel(model: string): Promise<OpenedPage> {
  if (isModelFile(model)) return { page: `explorer.html#${named({ model })}`, recipe: model }
  // The models take long to load.
  const { builtInModels } = await import('../../check/models/built-in-models.js')
  const names = builtInModels.map(({ name }) => name)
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
    throw new InputError(`${given} is a directory; expected a counterexample or a trace`)
  const file = { name: basename(given), text: decodeText(readFileSync(given)) }
  const kind = detectKind(file.text, given)
  if (kind === 'trace' || kind === 'post-mortem') return { page: `#${named({ file: file.name })}`, file }
  // Parse it here too, so that its errors appear in the terminal.
  const { model, variant } = readCounterexampleFile(given).request
  if (isModelFile(model) && existsSync(model))
    return { page: `#${named({ file: file.name })}`, file, recipe: model }
  return variant === undefined || dirname(resolve(variant)) === shipped || !existsSync(variant)
    ? { page: `#${named({ file: file.name })}`, file }
    : { page: `#${named({ file: file.name, variant })}`, file, variant }
}

/** Opens another user's URL locally: its fragment has the whole state. A variant's file is looked up in the working directory. */
function openedAddress({ pathname, search, hash }: URL): OpenedPage {
  const page = basename(pathname) + search + hash
  const variant = new URLSearchParams(hash.slice(1)).get('variant')
  return variant !== null && isModelFile(variant) && existsSync(variant) ? { page, variant } : { page }
}

const named = (fields: Readonly<Record<string, string>>): string =>
  Object.entries(fields)
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
    .join('&')
