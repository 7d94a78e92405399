/** `zoospec explore`: the site on this machine, with what was named opened. */
import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { InputError } from '../../check/model/input-error.js'
import { loadModel } from '../../check/io/model-file.js'
import { isProcedureFile } from '../../check/io/counterexample-files.js'
import { loadProcedure } from '../../check/io/procedure-file.js'
import { importFile } from '../../check/io/source-file.js'
import { loadVariant } from '../../check/io/variant-file.js'
import { serveSite } from '../../site/io/serve-site.js'
import { procedureModule, variantModules } from '../../site/io/variant-modules.js'
import { exploreFlags, exploreHelp } from './explore-help.js'
import { openedModel, openedNamed, openedVariant } from './explored-page.js'
import { untilInterrupted } from '../terminal/interrupt.js'
import { parseArguments, UsageError } from '../usage.js'
import { wholeNumber } from '../arguments/whole-number.js'

const site = fileURLToPath(new URL('../../../site/', import.meta.url))

export function explore(args: readonly string[]): Promise<number> {
  return untilInterrupted((signal) => exploreUntil(args, signal, (text) => process.stdout.write(text)))
}

export async function exploreUntil(
  args: readonly string[],
  signal: AbortSignal,
  write: (text: string) => void,
): Promise<number> {
  const { positional, flags } = parseArguments(args, exploreFlags, 1, exploreHelp)
  const [file] = positional
  const [model, variantFile] = [flags.get('model'), flags.get('variant')] as (string | undefined)[]
  if ([file, model, variantFile].filter((each) => each !== undefined).length > 1)
    throw new UsageError('a file, --model and --variant say the same: give one of them', exploreHelp)
  if (!existsSync(site)) throw new InputError(`${site} is missing: npm run build writes it`)
  const port = wholeNumber(flags, 'port', exploreHelp, { usual: 0, least: 0, most: 65_535 })
  const opened =
    file !== undefined
      ? openedNamed(file)
      : model !== undefined
        ? openedModel(model)
        : openedVariant(variantFile)
  const { variant, recipe } = opened
  // A mistake in it is said where the command was typed.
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
  const served = await serveSite(site, port, (path) =>
    path === `opened/${opened.file?.name}` ? opened.file!.text : modules(path),
  )
  const address = served.address + opened.page
  write(`${address}\n`)
  if (!flags.has('no-open')) openBrowser(address)
  await new Promise<void>((resolve) => {
    if (signal.aborted) resolve()
    signal.addEventListener('abort', () => resolve())
  })
  await served.close()
  return 0
}

/** Whether a file exports a recipe, and not another model. Throws an InputError for one with a mistake. */
async function hasRecipe(file: string): Promise<boolean> {
  await loadModel({ model: file, bounds: {} })
  return 'recipe' in (await importFile(file, 'model'))
}

/** Where there is a desktop. Without one the address is enough. */
function openBrowser(address: string): void {
  const { platform, env } = process
  const isDesktop =
    platform !== 'linux' || env['DISPLAY'] !== undefined || env['WAYLAND_DISPLAY'] !== undefined
  if (!isDesktop || process.stdout.isTTY !== true) return
  // Without quotes, cmd would end the command at an `&` of the address. `start` takes its first quoted word for a title.
  const [command, ...args] =
    platform === 'win32'
      ? ['cmd', '/c', 'start', '""', `"${address}"`]
      : [platform === 'darwin' ? 'open' : 'xdg-open', address]
  spawn(command, args, { stdio: 'ignore', detached: true, windowsVerbatimArguments: true })
    .on('error', () => {})
    .unref()
}
