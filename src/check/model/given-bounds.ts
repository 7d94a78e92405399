/** Checks bounds that somebody gives for a model of their own. */
import { didYouMean } from './input-error.js'
import { type BoundOptions, type BoundValues, withDefaults } from './model-options.js'

/** All bounds, with their defaults. @param refuse throws the error @param what the model: `a recipe` */
export function givenBounds<Options extends BoundOptions>(
  options: Options,
  given: Readonly<Record<string, unknown>>,
  what: string,
  refuse: (mistake: string) => never,
): BoundValues<Options> {
  for (const [bound, value] of Object.entries(given)) {
    const option = Object.hasOwn(options, bound) ? options[bound] : undefined
    if (option === undefined)
      return refuse(`${what} has no bound ${bound}${didYouMean(bound, Object.keys(options))}`)
    const { default: usual, min = 0 } = option
    const isRight =
      typeof usual === 'boolean'
        ? typeof value === 'boolean'
        : Number.isSafeInteger(value) && Number(value) >= min
    if (!isRight)
      refuse(
        `the bound ${bound} is ${typeof usual === 'boolean' ? 'true or false' : `a number from ${min}`}, not ${String(value)}`,
      )
  }
  return withDefaults(options, given as Partial<BoundValues<Options>>)
}
