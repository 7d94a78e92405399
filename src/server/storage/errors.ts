/** Errors of a data directory: the file, the problem and what to do. */
import { formatPath } from '../../base/text/format-path.js'

/** A data directory that can't be opened or written. The server doesn't start, or stops; nothing acknowledged is lost. */
export class StorageError extends Error {
  override readonly name = 'StorageError'
  constructor(
    readonly file: string,
    problem: string,
    advice: string,
  ) {
    super(`${formatPath(file)}: ${problem}. ${advice}`)
  }
}

/** An error's message. */
export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

interface ForbiddenError extends Error {
  readonly path?: string
  readonly syscall?: string
  readonly code: 'EACCES' | 'EPERM'
}

/** Whether the system has refused a call for lack of permission. */
export function isForbidden(error: unknown): error is ForbiddenError {
  return error instanceof Error && 'code' in error && (error.code === 'EACCES' || error.code === 'EPERM')
}

export const permissionAdvice =
  'No data is damaged: run as the owner, or give the files and directories to this user, as with chown -R'

/** What to do about an error of the disk. */
export function adviceFor(
  error: unknown,
  otherwise = 'Free or repair the disk, then restart the server',
): string {
  return isForbidden(error) ? permissionAdvice : otherwise
}
