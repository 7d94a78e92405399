/**
 * A test that doesn't run is declared as skipped, with the reason at the end of its title. The runner counts such tests by reason.
 * `declare` is ava's `test`, `test.serial`, or another function that takes a title first.
 */
import test from 'ava'
import { leftToGate, notInstalled, titleWithReason } from '../../tools/test-runner/skip-reasons.js'
import { isNight, isSmall, sampleOf } from './runs.js'

export function skip(title: string, reason: string): void {
  // oxlint-disable-next-line no-restricted-properties
  test.skip(titleWithReason(title, reason), () => {})
}

/** `.ci/run` installs all packages, so it fails if a test is skipped for this reason. */
export const skipMissing = (title: string, packages: string): void => skip(title, notInstalled(packages))

export const skipUnless = <Declare>(canRun: boolean, reason: string, declare: Declare): Declare =>
  canRun ? declare : (((title: string) => skip(title, reason)) as Declare)

export const ifInstalled = <Declare>(isInstalled: boolean, packages: string, declare: Declare): Declare =>
  skipUnless(isInstalled, notInstalled(packages), declare)

export const onPosix = <Declare>(declare: Declare): Declare =>
  skipUnless(process.platform !== 'win32', 'needs sh or signals, which Windows lacks', declare)

export const withSecondAddress = <Declare>(declare: Declare): Declare =>
  skipUnless(process.platform !== 'darwin', 'needs 127.0.0.2, which macOS lacks', declare)

/** Windows has no openssl, and that of macOS is LibreSSL, with other flags and defaults. */
export const withOpenSsl = <Declare>(declare: Declare): Declare =>
  skipUnless(process.platform === 'linux', 'needs the openssl of Linux', declare)

/** For a quick test that takes seconds. It also runs whenever its file is named. */
export const inGate = <Declare>(declare: Declare): Declare => skipUnless(!isSmall, leftToGate, declare)

export const atNight = <Declare>(declare: Declare): Declare =>
  skipUnless(isNight, 'runs only in npm run test:night', declare)

/** Pairs each item with the function that declares its test. Every n-th runs, as `sample` chooses: by default, all at night. */
export function rotate<Declare, Item>(
  declare: Declare,
  items: readonly Item[],
  every = 5,
  sample = sampleOf<number>,
): readonly (readonly [Declare, Item])[] {
  const chosen = new Set(sample([...items.keys()], every))
  return items.map((item, at) => [skipUnless(chosen.has(at), "not in this run's sample", declare), item])
}
