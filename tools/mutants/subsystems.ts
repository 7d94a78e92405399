/** Assigns mutants to subsystems, and names the tests of each subsystem. */
import { pathOfCore } from '../test-runner/folder-coverage.js'
import type { Mutant } from './mutant.js'

/** Each of these has a model test. */
const modelled = ['election', 'broadcast', 'session', 'watcher', 'acl'] as const

/** The machines have no clock, so no model test covers these rules. */
const liveness = ['BROADCAST-86', 'BROADCAST-87', 'SESSION-57']

export const isModelled = (subsystem: string): boolean => modelled.some((name) => name === subsystem)

/**
 * The subsystem of a mutant is the folder of its file. The server and the tree carry rules of other subsystems too, so there the
 * first rule of a modelled subsystem decides.
 */
export function subsystemOf({ file, rules }: Mutant): string {
  // The server doesn't use these classes, so the model test doesn't drive them.
  if (file.startsWith('src/core/broadcast/hosted/')) return 'hosted'
  const folder = file.replace(/^src\/(core\/|server\/(?=storage))?/, '').split('/')[0]!
  if (rules.some((rule) => liveness.includes(rule))) return folder
  if (folder !== 'server' && folder !== 'tree') return folder
  return rules.map((rule) => rule.split('-')[0]!.toLowerCase()).find(isModelled) ?? folder
}

export const modelTestOf = (subsystem: string): string => `dist/test/model/${subsystem}.test.js`

/** The tree and the storage have no model test of their name. These tests use them most. */
const usersOf: Readonly<Record<string, readonly string[]>> = {
  tree: [
    '{model/tree,compare/scenario/scenarios}',
    '{server/backup,server/storage/recovery,server/storage/snapshot-stream}',
  ],
  storage: [
    '{simulate/crashes,server/backup,server/stopped-restoration,server/ensemble/dropped,cli/stopped-folders}',
  ],
}

/** The sets of quick tests that validate a subsystem's generated mutants, apart from its model test. */
export function quickTestsOf(subsystem: string): readonly (readonly string[])[] {
  const folder = subsystem === 'hosted' ? 'broadcast' : subsystem
  return [`${pathOfCore(folder)}/**/*`, ...(usersOf[folder] ?? [])].map((files) => [
    `dist/test/${files}.test.js`,
    '!dist/test/**/*.{long,night}.test.js',
  ])
}
