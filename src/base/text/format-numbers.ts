/** Formats counts, sizes, durations and probabilities for terminal output. */

/** Thousands with commas: `1,234,567`. Written by hand, because the localized formatter takes 70 ms to load. */
export const amount = (value: number): string => String(value).replace(/\B(?<!\.\d*)(?=(\d{3})+(?!\d))/g, ',')

/** `1 case`, `2,000 cases`. */
export const numbered = (count: number, noun: string): string =>
  `${amount(count)} ${noun}${count === 1 ? '' : 's'}`

/** `812 MiB`. */
export function bytes(value: number): string {
  const mebi = value / 2 ** 20
  return mebi < 1024 ? `${Math.round(mebi)} MiB` : `${(mebi / 1024).toFixed(1)} GiB`
}

/** `0.8 s`, `12 s`, `2 min 21 s`. */
export function duration(seconds: number): string {
  if (seconds < 10) return `${seconds.toFixed(1)} s`
  if (seconds < 120) return `${Math.round(seconds)} s`
  const whole = Math.round(seconds)
  const minutes = Math.floor(whole / 60)
  if (minutes < 120) return `${minutes} min ${whole % 60} s`
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`
}

/** The bound of a probability: `below 3e-9`; `none` if it is 0. */
export function formatProbability(probability: number): string {
  return probability <= 0 ? 'none' : `below ${probability.toExponential(0)}`
}
