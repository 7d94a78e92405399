/**
 * A command's output files. They are checked before it starts, so that a mistyped name doesn't cost a long run. If writing fails
 * later, the result is still printed.
 */
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  openSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, resolve } from 'node:path'
import { reserveFile } from '../../server/io/disk/file-owners.js'
import type { Output } from '../terminal/output.js'
import { UsageError } from '../usage.js'

/** Throws a {@link UsageError} with the flag's name if its file can't be written. Doesn't change existing files. */
export function checkWritable(file: string, name: string): string {
  const found = statSync(file, { throwIfNoEntry: false })
  if (found?.isDirectory() === true)
    throw new UsageError(`${name}: ${file} is a directory; expected the name of a file`)
  // Opening a pipe may wait for its reader.
  if (found !== undefined && !found.isFile()) return file
  try {
    closeSync(openSync(file, 'a'))
    if (found === undefined) rmSync(file)
  } catch (error) {
    throw new UsageError(`${name}: ${file} can't be written: ${(error as Error).message}`)
  }
  return file
}

/** The same for a folder, which is created later if it is missing. */
export function checkWritableFolder(folder: string, name: string): string {
  let there = resolve(folder)
  // On Windows the root may be missing too: a drive that doesn't exist.
  while (!existsSync(there) && there !== dirname(there)) there = dirname(there)
  if (statSync(there, { throwIfNoEntry: false })?.isDirectory() === false)
    throw new UsageError(`${name}: ${there} is a file; expected a directory, or a new name for one`)
  try {
    accessSync(there, constants.W_OK)
  } catch (error) {
    throw new UsageError(`${name}: ${folder} can't be written: ${(error as Error).message}`)
  }
  return folder
}

/** Writes a file, or reports the failure on standard error. */
export function writeOrReport(file: string, text: string, { aside }: Output): boolean {
  try {
    writeFileSync(reserveFile(file, 0o666), text)
    return true
  } catch (error) {
    aside.write(`${file} is not written: ${(error as Error).message}\n`)
    return false
  }
}

/** A job must not pass without a file that it asked for, or it would use a stale one. Any other exit code stays. */
export const failUnlessWritten = (code: number, isWritten: boolean): number =>
  code === 0 && !isWritten ? 2 : code
