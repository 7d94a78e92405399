/** The disk as a serving server uses it: no call blocks, so a frozen file system doesn't stop reads, pings and probes. */
import type { BackgroundDisk, BackgroundFile, Disk } from './disk.js'

/** The disk's asynchronous interface. An in-memory disk has none, so its synchronous calls are wrapped. */
export function inBackground(disk: Disk): BackgroundDisk {
  return disk.background ?? wrapBlocking(disk)
}

export function wrapBlocking(disk: Disk): BackgroundDisk {
  return {
    create: (file) => createAtOnce(disk, file),
    list: async (folder) => disk.list(folder),
    stat: async (file) => ({ size: disk.size(file), time: 0 }),
    read: async (file, from, length) => disk.read(file).subarray(from, from + length),
    rename: async (from, to) => disk.rename(from, to),
    remove: async (path) => disk.remove(path),
    fsyncFolder: async (folder) => disk.fsyncFolder(folder),
  }
}

function createAtOnce(disk: Disk, path: string): BackgroundFile {
  const file = disk.create(path)
  return {
    append: (bytes) => file.append(bytes),
    resize: (size) => file.resize(size),
    fsyncName: () => disk.fsyncFolder(path.slice(0, path.lastIndexOf('/'))),
    flush: (done) => done(null),
    fsync: (done) => file.fsync(done),
    close: async () => file.close(),
  }
}

/** Resolves when all that was appended to a file is written. */
export function flushed(file: BackgroundFile): Promise<void> {
  return new Promise((resolve, reject) => file.flush((error) => (error === null ? resolve() : reject(error))))
}

/** Resolves when all that was appended to a file is on disk. */
export function fsynced(file: BackgroundFile): Promise<void> {
  return new Promise((resolve, reject) => file.fsync((error) => (error === null ? resolve() : reject(error))))
}
