/**
 * The disk as an interface, for real servers and for simulations. Data may be lost until its file is synced, and a file's name
 * until its folder is.
 */

export interface ReadFile {
  /** Reads up to `length` bytes from `from` on into `into` at `at`. @returns how many it has read */
  read(into: Uint8Array, at: number, length: number, from: number): number
  close(): void
}

/** A new file that is written from its start to its end. */
export interface WriteFile {
  append(bytes: Uint8Array): void
  /** Extends the file; the new part reads as zeros until it is written. */
  resize(size: number): void
  /** Syncs all appended bytes, and reports success or the error. */
  fsync(done: (error: Error | null) => void): void
  close(): void
}

export interface Disk {
  /** Makes a folder, and those above it, unless it is there. */
  makeFolder(folder: string): void
  /** The names in a folder. */
  list(folder: string): readonly string[]
  /** Whether two paths lead to the same folder. */
  isSame(folder: string, other: string): boolean
  /** A file's bytes; 0 if there is none. */
  size(file: string): number
  /** A whole file. */
  read(file: string): Buffer
  open(file: string): ReadFile
  /** A new file, or an old one that is emptied. */
  create(file: string): WriteFile
  /** Truncates a file, and syncs it before it returns. */
  truncate(file: string, size: number): void
  /** Syncs a file that any process has written, before it returns. */
  fsyncFile(file: string): void
  rename(from: string, to: string): void
  /** Removes a file, or a folder with its files; it is no error if there is none. */
  remove(path: string): void
  /** Makes the names in a folder durable. */
  fsyncFolder(folder: string): void
  /** Claims a folder for this server; the end of its process ends the claim. Rejects where folders can't be claimed. */
  lock(folder: string): Promise<Claim>
}

/** The result of a claim: this server has the folder, or another running one does. */
export type Claim =
  | { readonly kind: 'held'; unlock(): void }
  | { readonly kind: 'taken'; readonly by: string }

/** The path of a file in a folder. */
export function inFolder(folder: string, name: string): string {
  return `${folder}/${name}`
}

/** Resolves when all that was appended to a file is on disk. */
export function fsynced(file: WriteFile): Promise<void> {
  return new Promise((resolve, reject) => file.fsync((error) => (error === null ? resolve() : reject(error))))
}
