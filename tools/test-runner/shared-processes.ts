/**
 * Starting a process and compiling its code take longer than most test files, so several files run in one. Files that only compute
 * stay among themselves, because they would make the others exceed their timeouts.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
// These paths become specifiers of modules, which have slashes on Windows too.
import { dirname, join, relative } from 'node:path/posix'

/** `ava.config.js` has this folder too. */
export const sharedFolder = 'dist/test/together'
const filesPerProcess = { quick: 24, long: 8 }

const takeTurns = 'dist/test/support/take-turns.js'

const outside = /^(node:(child_process|dgram|dns|http|https|net|tls)|playwright-core)\b/
/** Hooks around each test and the profiler apply to a whole process, and snapshots are stored by its name. */
const wholeProcess = /\btest\.(beforeEach|afterEach|meta)|\bt\.snapshot\(|\bProfiler\.start/
/** The environment, signals, handles and memory are those of all tests. */
const stateOfProcess =
  /\bprocess\.(on|emit|listenerCount|chdir|getActive|memoryUsage|env\S* = )|\bnode:(async_hooks|v8)\b/
/** ava starts as soon as a module waits, and accepts no further tests. */
const waits = /^(?![\s/*])(?:(?!\basync\b).)*\bawait\b/m
const imported = /^(?:import|export)\b[^'"`;]*?['"]([^'"]+)['"]|\bimport\(['"]([^'"]+)['"]\)/gm

/** Every test file leads to hundreds of modules, so each is searched once. */
function once<Key, Found>(search: (key: Key) => Found): (key: Key) => Found {
  const found = new Map<Key, Found>()
  return (key) => {
    if (!found.has(key)) found.set(key, search(key))
    return found.get(key)!
  }
}

const isModule = (name: string): boolean => /^\..*\.js$/.test(name)

/** For each compiled module: the modules that it imports, and what it asks of its process. */
const factsBy = once((sourceOf: (file: string) => string) =>
  once((module: string) => {
    const source = sourceOf(module)
    const names = [...source.matchAll(imported)].map(([, first, second]) => first ?? second!)
    return {
      modules: names.filter(isModule).map((name) => join(dirname(module), name)),
      reachesOutside: names.some((name) => outside.test(name)),
      needsOwnProcess: wholeProcess.test(source) || waits.test(source),
    }
  }),
)

/** The facts of all modules that a test file loads, itself included. */
function loadedBy(file: string, sourceOf: (file: string) => string) {
  const factsOf = factsBy(sourceOf)
  const modules = new Set([file])
  for (const module of modules) for (const next of factsOf(module).modules) modules.add(next)
  return [...modules].map(factsOf)
}

/** @returns whether a compiled test file reaches no socket and no other process, so that it may have to wait for the processor */
export const onlyComputes = (file: string, sourceOf: (file: string) => string): boolean =>
  !loadedBy(file, sourceOf).some(({ reachesOutside }) => reachesOutside)

/** @returns whether a compiled test file can run beside others */
export const canShare = (file: string, sourceOf: (file: string) => string): boolean =>
  !stateOfProcess.test(sourceOf(file)) &&
  !loadedBy(file, sourceOf).some(({ needsOwnProcess }) => needsOwnProcess)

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
  set: 'quick' | 'long',
  folder: string,
  sourceOf: (file: string) => string,
): readonly string[] {
  const shared = files.filter((file) => canShare(file, sourceOf)).sort()
  mkdirSync(folder, { recursive: true })
  const write = (name: string, these: readonly string[]): readonly string[] =>
    evenParts(these, filesPerProcess[set]).map((part, at) => {
      const module = join(folder, `${name}-${set}-${at + 1}.js`)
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
