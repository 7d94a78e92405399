/** This machine's disk. A serving server uses its `background`. */
import {
  closeSync,
  fdatasync,
  fsyncSync,
  ftruncateSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs'
import type { Claim, Disk, ReadableFile, WritableFile } from '../../storage/disk.js'
import { createFileSync, explainingOwner, makeOwnedFolder } from './file-owners.js'
import { lockFolder } from './folder-lock.js'
import { ThreadedDisk } from './threaded-disk.js'

export class FileDisk implements Disk {
  readonly background = new ThreadedDisk()

  makeFolder(folder: string): void {
    makeOwnedFolder(folder)
  }

  list(folder: string): readonly string[] {
    return explainingOwner(() => readdirSync(folder))
  }

  isSame(folder: string, other: string): boolean {
    return realpathSync(folder) === realpathSync(other)
  }

  /** 0 if there is no such file: it may go between two calls. */
  size(file: string): number {
    return explainingOwner(() => statSync(file, { throwIfNoEntry: false }))?.size ?? 0
  }

  read(file: string): Buffer {
    return explainingOwner(() => readFileSync(file))
  }

  open(file: string): ReadableFile {
    const fd = openFile(file, 'r')
    return {
      read: (into, at, length, from) => readSync(fd, into, at, length, from),
      close: () => closeSync(fd),
    }
  }

  create(file: string): WritableFile {
    return new OpenFile(createFileSync(file))
  }

  truncate(file: string, size: number): void {
    const fd = openFile(file, 'r+')
    try {
      ftruncateSync(fd, size)
      fsyncSync(fd)
    } finally {
      closeSync(fd)
    }
  }

  fsyncFile(file: string): void {
    try {
      fsyncAt(file, 'r+')
    } catch (error) {
      // A backup must work with read-only access.
      const { code = '', syscall } = error as NodeJS.ErrnoException
      if (syscall !== 'open' || !['EROFS', 'EACCES', 'EPERM'].includes(code)) throw error
      fsyncReadOnly(file)
    }
  }

  rename(from: string, to: string): void {
    explainingOwner(() => renameSync(from, to))
  }

  remove(path: string): void {
    explainingOwner(() => rmSync(path, { force: true, recursive: true }))
  }

  fsyncFolder(folder: string): void {
    fsyncReadOnly(folder)
  }

  lock(folder: string): Promise<Claim> {
    return lockFolder(folder)
  }
}

const openFile = (path: string, flags: string): number => explainingOwner(() => openSync(path, flags))

/** Windows syncs only what is open for writing, and Node can't open a folder that way. There, names depend on the journal of NTFS. */
function fsyncReadOnly(path: string): void {
  if (process.platform !== 'win32') fsyncAt(path, 'r')
}

function fsyncAt(path: string, flags: 'r' | 'r+'): void {
  const fd = openFile(path, flags)
  try {
    fsyncSync(fd)
  } finally {
    closeSync(fd)
  }
}

class OpenFile implements WritableFile {
  constructor(private readonly fd: number) {}

  append(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length;) at += writeSync(this.fd, bytes, at)
  }

  resize(size: number): void {
    ftruncateSync(this.fd, size)
  }

  fsync(done: (error: Error | null) => void): void {
    fdatasync(this.fd, done)
  }

  close(): void {
    closeSync(this.fd)
  }
}
