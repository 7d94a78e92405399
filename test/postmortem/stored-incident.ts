/** An incident as a file. Any change of the servers' timing makes a seed draw another incident, so rare ones are stored. */
import { readFileSync, writeFileSync } from 'node:fs'
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'
import { type Image, OperatedEnsemble } from './operated-ensemble.js'
import type { ActName, Incident } from './operator.js'

interface StoredIncident {
  readonly seed: number
  readonly now: number
  readonly story: readonly string[]
  readonly done: readonly { readonly name: ActName; readonly chosen: readonly number[] }[]
  readonly acknowledged: readonly string[]
  readonly images: readonly (Omit<Image, 'files'> & { readonly files: Record<string, string> })[]
}

export function storeIncident({ seed, ensemble, done, story }: Incident, file: string): void {
  const stored: StoredIncident = {
    seed,
    now: ensemble.queue.now,
    story,
    done: done.map(({ name, chosen }) => ({ name, chosen: chosen.map(({ number }) => number) })),
    acknowledged: [...ensemble.acknowledged],
    images: ensemble.machines.map(({ image }) => ({
      ...image,
      files: Object.fromEntries([...image.files].map(([path, bytes]) => [path, bytes.toString('hex')])),
    })),
  }
  writeFileSync(file, brotliCompressSync(JSON.stringify(stored)))
}

/** All its servers are stopped. */
export function loadIncident(file: string): Incident {
  const text = brotliDecompressSync(readFileSync(file)).toString()
  const { seed, now, story, done, acknowledged, images } = JSON.parse(text) as StoredIncident
  const ensemble = new OperatedEnsemble(
    // The seed is part of each new znode's name, and those of the incident's seed exist already.
    seed + 1,
    images.map((image) => ({
      ...image,
      files: new Map(Object.entries(image.files).map(([path, hex]) => [path, Buffer.from(hex, 'hex')])),
    })),
  )
  ensemble.queue.now = now
  for (const write of acknowledged) ensemble.acknowledged.add(write)
  const machineOf = (number: number) => ensemble.machines[number - 1]!
  return {
    seed,
    ensemble,
    story,
    done: done.map(({ name, chosen }) => ({ name, chosen: chosen.map(machineOf) })),
  }
}
