/**
 * Starting a process takes longer than most test files, so `npm test` runs several files in one. Files that only compute stay among
 * themselves, because they would make the others exceed their timeouts.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'

/** `ava.config.js` has this folder too. */
export const sharedFolder = 'dist/test/together'
const filesPerProcess = 12

const takeTurns = 'dist/test/support/take-turns.js'

const outside = /^(node:(child_process|dgram|dns|http|https|net|tls)|playwright-core)\b/
/** Hooks apply to a whole process, and snapshots are stored by its name. */
const avaOfProcess = /\btest\.(before|after|meta)|\bt\.snapshot\(/
/** The environment, signals, handles and memory are those of all tests. */
const stateOfProcess = /\bprocess\.(on|chdir|getActive|memoryUsage|env\S* = )|\bnode:(async_hooks|v8)\b/
/** ava starts as soon as a module waits, and accepts no further tests. */
const waits = /^(?![\s/*])(?:(?!\basync\b).)*\bawait\b/m
const imported = /^(?:import|export)\b[^'"`;]*?['"]([^'"]+)['"]|\bimport\(['"]([^'"]+)['"]\)/gm

/** The compiled modules that a test file loads, itself included, and the packages and modules of Node that these import. */
function loadedBy(file: string, sourceOf: (file: string) => string) {
  const [modules, packages] = [new Set([file]), new Set<string>()]
  for (const module of modules) {
    for (const [, first, second] of sourceOf(module).matchAll(imported)) {
      const name = first ?? second!
      if (/^\..*\.js$/.test(name)) modules.add(join(dirname(module), name))
      else packages.add(name)
    }
  }
  return { modules: [...modules], packages: [...packages] }
}

/** @returns whether a compiled test file reaches no socket and no other process, so that it may have to wait for the processor */
export const onlyComputes = (file: string, sourceOf: (file: string) => string): boolean =>
  !loadedBy(file, sourceOf).packages.some((name) => outside.test(name))

/** @returns whether a compiled test file can run beside others */
export const canShare = (file: string, sourceOf: (file: string) => string): boolean =>
  !avaOfProcess.test(sourceOf(file)) &&
  !stateOfProcess.test(sourceOf(file)) &&
  !loadedBy(file, sourceOf).modules.some((module) => waits.test(sourceOf(module)))

/** Divides a list evenly. Neighbours stay together, because they load the same modules. */
export function evenParts<Item>(items: readonly Item[], most: number): readonly (readonly Item[])[] {
  const parts = Math.ceil(items.length / most)
  const start = (part: number) => Math.round((part * items.length) / parts)
  return Array.from({ length: parts }, (_, part) => items.slice(start(part), start(part + 1)))
}

/** Reads compiled modules, each once. A missing one is empty. */
export function sourceReader(): (file: string) => string {
  const sources = new Map<string, string>()
  return (file) => {
    const source = sources.get(file) ?? (existsSync(file) ? readFileSync(file, 'utf8') : '')
    sources.set(file, source)
    return source
  }
}

/** Writes a module for each shared process. @returns these modules, and all other tests */
export function shareProcesses(
  files: readonly string[],
  folder: string,
  sourceOf: (file: string) => string,
): readonly string[] {
  const shared = files.filter((file) => canShare(file, sourceOf)).sort()
  mkdirSync(folder, { recursive: true })
  const write = (name: string, these: readonly string[]): readonly string[] =>
    evenParts(these, filesPerProcess).map((part, at) => {
      const module = join(folder, `${name}-${at + 1}.js`)
      const imports = [takeTurns, ...part].map((file) => `import '${relative(folder, file)}'\n`)
      writeFileSync(module, imports.join(''))
      return module
    })
  const computing = shared.filter((file) => onlyComputes(file, sourceOf))
  const communicating = shared.filter((file) => !computing.includes(file))
  return [
    ...write('computing', computing),
    ...write('communicating', communicating),
    ...files.filter((file) => !shared.includes(file)),
  ]
}
