/**
 * The disk as an interface, for real servers and for simulations. Data may be lost until its file is synced, and a file's name
 * until its folder is.
 */

export interface ReadableFile {
  /** Reads up to `length` bytes from `from` on into `into` at `at`. @returns how many it has read */
  read(into: Uint8Array, at: number, length: number, from: number): number
  close(): void
}

/** A new file that is written from its start to its end. */
export interface WritableFile {
  append(bytes: Uint8Array): void
  /** Extends the file; the new part reads as zeros until it is written. */
  resize(size: number): void
  /** Syncs all appended bytes, and reports success or the error. */
  fsync(done: (error: Error | null) => void): void
  close(): void
}

export type DiskCallback = (error: Error | null) => void

/**
 * A new file. Its creation and its changes happen in order, at the latest with the next `flush`, `fsync` or `close`. A change
 * may throw. If it fails later, all further ones are skipped, and each `flush` and `fsync` reports its error.
 */
export interface BackgroundFile {
  /** The bytes must stay as they are until they are written. */
  append(bytes: Uint8Array): void
  resize(size: number): void
  /** Makes the file's name durable. */
  fsyncName(): void
  /** Reports when the operating system has all changes. */
  flush(done: DiskCallback): void
  /** Reports when they are durable. */
  fsync(done: DiskCallback): void
  /**
   * Appends a copy of the bytes and makes it durable, directly after earlier commits. If several commits share an fsync or an
   * error, only the last one reports it.
   * @returns false, with nothing done, if the caller has to use `append` and `fsync`
   */
  commit?(bytes: Uint8Array, done: DiskCallback): boolean
  /** Never rejects. */
  close(): Promise<void>
}

/** The calls of a serving server. None of them blocks. */
export interface BackgroundDisk {
  create(file: string): BackgroundFile
  list(folder: string): Promise<readonly string[]>
  /** A file's bytes, and its last change in milliseconds since 1970; both 0 if there is no such file. */
  stat(file: string): Promise<{ readonly size: number; readonly time: number }>
  /** Up to `length` bytes; none at the end of the file. */
  read(file: string, from: number, length: number): Promise<Buffer>
  rename(from: string, to: string): Promise<void>
  remove(path: string): Promise<void>
  fsyncFolder(folder: string): Promise<void>
}

/** These calls block, so they are for tools and for a server that doesn't serve. */
export interface Disk {
  /** Absent for a disk in memory. `idle` resolves when no change is under way. */
  readonly background?: BackgroundDisk & { idle(): Promise<void> }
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
  open(file: string): ReadableFile
  /** A new file, or an old one that is emptied. */
  create(file: string): WritableFile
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
