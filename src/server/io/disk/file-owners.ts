/**
 * The owners of a data directory's files. A file that root creates goes to the owner of its folder, so that the service can use
 * it later. Other users get no access to new files. A missing permission is reported with the owner and this user.
 */
import fs, {
  openSync,
  accessSync,
  closeSync,
  constants,
  existsSync,
  fchownSync,
  lchownSync,
  lstatSync,
  readFileSync,
  rmSync,
  type Stats,
  statSync,
} from 'node:fs'
import { dirname } from 'node:path'
import { promisify } from 'node:util'
import { makeFolder } from '../../../base/io/make-folder.js'
import { isForbidden } from '../../storage/errors.js'

const sticky = 0o1000

/** The mode of new files, which may contain znodes and their ACLs. The umask decides about the group. */
export const privateMode = 0o660

type Owner = Pick<Stats, 'uid' | 'gid'>

const isRoot = (): boolean => process.geteuid?.() === 0

/** In a shared folder such as /tmp, each file belongs to its creator. */
const heirIn = (folder: Stats): Owner | undefined =>
  folder.uid === 0 || (folder.mode & sticky) !== 0 ? undefined : folder

/** The owner that a new file should get; undefined if it keeps its creator. */
export const findHeir = (path: string): Owner | undefined =>
  isRoot() ? heirIn(statSync(dirname(path))) : undefined

/** Gives a new file or folder to its heir. */
export function handOver(file: string | number, heir: Owner | undefined): void {
  if (heir === undefined) return
  try {
    if (typeof file === 'number') fchownSync(file, heir.uid, heir.gid)
    else lchownSync(file, heir.uid, heir.gid)
  } catch (error) {
    ignoreUnsupported(error)
  }
}

/** Creates a folder and its missing parents, each for its heir. */
export function makeOwnedFolder(folder: string): void {
  explainingOwner(() => makeFolder(folder, (made) => handOver(made, findHeir(made))))
}

/** Creates a missing file for its heir, before the caller writes to it. An existing file, link or pipe stays as it is. @returns the path */
export function reserveFile(path: string, mode = privateMode): string {
  if (lstatSync(path, { throwIfNoEntry: false }) === undefined) closeSync(createFileSync(path, mode))
  return path
}

/** Some file systems refuse a change of owner even to root. */
function ignoreUnsupported(error: unknown): void {
  const { code = '' } = error as NodeJS.ErrnoException
  if (!['EPERM', 'EINVAL', 'ENOTSUP', 'ENOSYS'].includes(code)) throw error
}

/** What root leaves if it is killed before it has handed a new file over. Another user can't write to it, but can replace it. */
const isAbandoned = (stats: Stats | undefined): boolean =>
  !isRoot() && stats?.isFile() === true && stats.uid === 0 && stats.size === 0

/** Creates or empties a file. Root must not follow a link of the heir, or it would hand over the target. @returns its descriptor */
export function createFileSync(path: string, mode = privateMode): number {
  const heir = existsSync(dirname(path)) ? findHeir(path) : undefined
  if (heir === undefined)
    return explainingOwner(() => {
      if (isAbandoned(lstatSync(path, { throwIfNoEntry: false }))) rmSync(path)
      return openSync(path, 'w', mode)
    })
  rmSync(path, { force: true })
  const fd = openSync(path, 'wx', mode)
  handOver(fd, heir)
  return fd
}

/** Like {@link createFileSync}, for a serving server, which a hung disk must not block. */
export async function createFile(path: string): Promise<number> {
  const heir = isRoot() ? await fs.promises.stat(dirname(path)).then(heirIn, () => undefined) : undefined
  if (heir === undefined) {
    if (await fs.promises.lstat(path).then(isAbandoned, () => false))
      await fs.promises.rm(path).catch(rethrowWithOwner)
    return promisify(fs.open)(path, 'w', privateMode).catch(rethrowWithOwner)
  }
  await fs.promises.rm(path, { force: true })
  const fd = await promisify(fs.open)(path, 'wx', privateMode)
  await promisify(fs.fchown)(fd, heir.uid, heir.gid).catch(ignoreUnsupported)
  return fd
}

/** Adds the owner to the message of a missing permission. @returns the error */
export function withOwner(error: unknown): unknown {
  if (!isForbidden(error) || error.path === undefined || process.geteuid === undefined) return error
  const { path, mode, uid } = findObstacle(error.path, error.syscall)
  const permissions = (mode & 0o777).toString(8).padStart(3, '0')
  error.message += `; ${path} belongs to ${nameUser(uid)} with mode ${permissions}, and this process runs as ${nameUser(process.geteuid())}`
  return error
}

export function explainingOwner<Result>(call: () => Result): Result {
  try {
    return call()
  } catch (error) {
    throw withOwner(error)
  }
}

export function rethrowWithOwner(error: unknown): never {
  throw withOwner(error)
}

/** The file itself, or the folder whose names can't be changed or searched. */
function findObstacle(path: string, syscall = ''): { path: string; mode: number; uid: number } {
  const changesName = ['unlink', 'rmdir', 'rm', 'rename'].includes(syscall) && !isWritable(dirname(path))
  let found = changesName ? dirname(path) : path
  while (!existsSync(found) && found !== dirname(found)) found = dirname(found)
  const { mode, uid } = statSync(found)
  return { path: found, mode, uid }
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK)
    return true
  } catch {
    return false
  }
}

/** Node can look up only its own user. A user of a directory service, or of another container, has only a number here. */
function nameUser(uid: number): string {
  const users = existsSync('/etc/passwd') ? readFileSync('/etc/passwd', 'utf8') : ''
  const name = new RegExp(`^([^:\\n]+):[^:\\n]*:${uid}:`, 'm').exec(users)?.[1]
  return name === undefined ? `uid ${uid}` : `${name} (uid ${uid})`
}
