/**
 * Writes and reads the model checker's checkpoints. `checkpoint.json` names the other files, and is renamed into place after they
 * are on disk, so a crash leaves the previous checkpoint.
 */
import * as fs from 'node:fs'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import {
  batchLines,
  batchOf,
  beginAnew,
  CheckpointError,
  type Identity,
  isOfAnotherGeneration,
  type Manifest,
  manifestName,
  manifestOf,
  readManifest,
  requireSameRun,
  type SavedRun,
} from '../engine/checkpoint-format.js'
import type { StateBatch } from '../engine/state-batch.js'
import { VisitedSet } from '../engine/visited.js'

const chunkBytes = 1 << 26

/** Atomically replaces the previous checkpoint. */
export function writeCheckpoint(directory: string, run: SavedRun): void {
  fs.mkdirSync(directory, { recursive: true })
  const generation = (manifestIn(directory)?.generation ?? 0) + 1
  const checksums: Record<string, number> = {}
  const write = (name: string, chunks: readonly Uint8Array[], part = '') => {
    const file = `${name}.${generation}${part}`
    writeFile(join(directory, file), chunks)
    checksums[file] = checksumOf(chunks)
  }
  const { visited, waiting, found, edges, others } = run
  write('table', [bytesOf(visited.words)])
  write('edges', edges.map(bytesOf))
  if (others !== undefined) {
    write('parents', others.parents.map(bytesOf))
    write('states', others.states.map(bytesOf))
  }
  for (const [queue, batches] of Object.entries({ waiting, found }))
    for (const [at, batch] of batches.entries()) {
      write(`${queue}-${at}`, [bytesOf(batch.rows)], '-rows')
      write(
        `${queue}-${at}`,
        batchLines(batch).map((text) => Buffer.from(text)),
        '-texts',
      )
    }
  const pending = join(directory, `${manifestName}.${generation}`)
  writeFile(pending, [Buffer.from(JSON.stringify(manifestOf(run, generation, checksums)))])
  fs.renameSync(pending, join(directory, manifestName))
  removeOthers(directory, generation)
}

/**
 * Reads a checkpoint, its table into memory that threads may share. Throws a {@link CheckpointError} when there is none, when
 * it is damaged, and when it is of another model, other bounds or other settings than `identity`.
 */
export function readCheckpoint(directory: string, identity: Identity, shared: boolean): SavedRun {
  const manifest = manifestIn(directory)
  if (manifest === null) throw new CheckpointError(`${directory} holds no checkpoint`)
  requireSameRun(directory, manifest.identity, identity)
  for (const [name, checksum] of Object.entries(manifest.checksums)) verify(join(directory, name), checksum)
  const file = (name: string) => join(directory, `${name}.${manifest.generation}`)
  const { tableBytes } = manifest
  const table = new Int32Array(shared ? new SharedArrayBuffer(tableBytes) : new ArrayBuffer(tableBytes))
  const chunks = (name: string, lengths: readonly number[]) => {
    const read = lengths.map((length) => new Int32Array(length))
    readFile(file(name), read.map(bytesOf))
    return read
  }
  readFile(file('table'), [bytesOf(table)])
  const { edgeWords, othersWords } = manifest
  const others = othersWords && {
    parents: chunks('parents', othersWords.parents),
    states: chunks('states', othersWords.states),
  }
  const batches = (name: string, count: number) =>
    Array.from({ length: count }, (_, at) => readBatch(file(`${name}-${at}`)))
  return {
    identity,
    standing: manifest.standing,
    visited: new VisitedSet(table.buffer),
    waiting: batches('waiting', manifest.waiting),
    found: batches('found', manifest.found),
    edges: chunks('edges', edgeWords),
    ...(others === undefined ? {} : { others }),
  }
}

/** The run's totals (`standing`) in a directory's checkpoint; null if it has none that this version reads. */
export function standingIn(directory: string): Manifest['standing'] | null {
  try {
    return manifestIn(directory)?.standing ?? null
  } catch (error) {
    if (error instanceof CheckpointError) return null
    throw error
  }
}

function manifestIn(directory: string): Manifest | null {
  const path = join(directory, manifestName)
  return fs.existsSync(path) ? readManifest(fs.readFileSync(path, 'utf8'), path) : null
}

/** A queue that was cut short would otherwise leave states unexplored, without any sign. */
function verify(path: string, expected: number): void {
  if (!fs.existsSync(path)) throw new CheckpointError(`${path} is missing. Restore it, or ${beginAnew}`)
  const buffer = Buffer.allocUnsafe(Math.min(chunkBytes, fs.statSync(path).size + 1))
  const file = fs.openSync(path, 'r')
  let checksum = 0
  try {
    for (let read; (read = fs.readSync(file, buffer)) > 0;)
      checksum = crc32(buffer.subarray(0, read), checksum)
  } finally {
    fs.closeSync(file)
  }
  if (checksum !== expected)
    throw new CheckpointError(`${path} is damaged: its checksum is wrong. Restore it, or ${beginAnew}`)
}

function checksumOf(chunks: readonly Uint8Array[]): number {
  let checksum = 0
  for (const chunk of chunks)
    for (let at = 0; at < chunk.byteLength; at += chunkBytes)
      checksum = crc32(chunk.subarray(at, at + chunkBytes), checksum)
  return checksum
}

function readBatch(path: string): StateBatch {
  const bytes = fs.readFileSync(`${path}-rows`)
  const rows = new Int32Array(bytes.byteLength / 4)
  bytesOf(rows).set(bytes)
  return batchOf(fs.readFileSync(`${path}-texts`, 'utf8'), rows)
}

function bytesOf(words: Int32Array): Uint8Array {
  return new Uint8Array(words.buffer, words.byteOffset, words.byteLength)
}

function writeFile(path: string, chunks: readonly Uint8Array[]): void {
  const file = fs.openSync(path, 'w')
  try {
    for (const chunk of chunks)
      for (let at = 0; at < chunk.byteLength;) at += fs.writeSync(file, chunk.subarray(at, at + chunkBytes))
    fs.fsyncSync(file)
  } finally {
    fs.closeSync(file)
  }
}

/** Fills arrays from a file, which must hold that much and no more. */
function readFile(path: string, into: readonly Uint8Array[]): void {
  const expected = into.reduce((sum, { byteLength }) => sum + byteLength, 0)
  const size = fs.existsSync(path) ? fs.statSync(path).size : -1
  if (size !== expected) throw new CheckpointError(`${path} is damaged: ${size} bytes; expected ${expected}`)
  const file = fs.openSync(path, 'r')
  try {
    for (const chunk of into)
      for (let at = 0; at < chunk.byteLength;)
        at += fs.readSync(file, chunk.subarray(at, at + chunkBytes), { position: null })
  } finally {
    fs.closeSync(file)
  }
}

function removeOthers(directory: string, generation: number): void {
  for (const name of fs.readdirSync(directory)) {
    if (isOfAnotherGeneration(name, generation)) fs.rmSync(join(directory, name))
  }
}
