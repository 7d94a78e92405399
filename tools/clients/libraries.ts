/** The client libraries that `zoospec conform client` has adapters for: how to build and start them, and which rules they break. */
import { execFileSync, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { folderOf, missing, versions } from './installed-clients.js'
import { apacheJars, currentRelease } from '../install/apache-releases.js'
import { curatorJars, goModules, pinned, pins, python, rustBuild } from '../install/client-libraries.js'

export interface Library {
  readonly name: string
  /** Builds the adapter in a folder, or installs the library. @returns why it can't be tested */
  readonly prepare: (folder: string) => Promise<string | undefined>
  readonly version: () => string
  readonly command: (folder: string) => string
  /** The rules that it breaks, as known-failures.md explains them. */
  readonly broken: readonly string[]
  /** Rules that it breaks only when it loses a race. Only the night runs their cases, as a measurement. */
  readonly racy?: readonly string[]
}

/** Runs a program. @returns the reason if it fails */
function failure(reason: string, program: string, ...args: readonly string[]): string | undefined {
  return spawnSync(program, args).status === 0 ? undefined : reason
}

/** Without Debian's revision. */
const versionOf = (debianPackage: string): string =>
  execFileSync('dpkg-query', ['-W', '-f', '${Version}', debianPackage], { encoding: 'utf8' }).split('-')[0]!

/** The addon of npm's `zookeeper` doesn't compile for Node 26, so it is installed and run with a Node of its own. */
const addonNode = { name: `node-${process.platform}-${process.arch}`, version: '24.24.1' }
const addonNodeIn = (folder: string): string => join(folder, 'node_modules', addonNode.name)

function installAddon(folder: string): string | undefined {
  const install = ['npm', 'install', '--no-audit', '--no-fund', '--prefix', folder] as const
  const node = addonNodeIn(folder)
  return (
    failure(
      `npm can't install Node ${addonNode.version}`,
      ...install,
      `${addonNode.name}@${addonNode.version}`,
    ) ??
    failure(
      'it needs make and a C++ compiler',
      'env',
      `npm_config_nodedir=${node}`,
      ...install,
      `zookeeper@${versions.zookeeper}`,
    )
  )
}

const ofMaven = (
  name: string,
  main: string,
  jars: readonly string[],
): Pick<Library, 'name' | 'prepare' | 'command'> => ({
  name,
  prepare: (folder) =>
    Promise.resolve(
      failure(
        'it needs a JDK and `.ci/install java`',
        ...(['javac', '-proc:none', '-cp', jars.join(':'), '-d', folder] as const),
        ...['-sourcepath', 'adapters', `adapters/${main}.java`],
      ),
    ),
  command: (folder) =>
    `java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '${[...jars, folder].join(':')}' ${main} {servers}`,
})

const ofPython = (name: 'kazoo' | 'aiozk', broken: readonly string[]): Library => ({
  name,
  prepare: () => Promise.resolve(failure('it needs `.ci/install python`', python, '-c', `import ${name}`)),
  version: () => pinned(name),
  command: () => `${python} {adapters}/${name}-client.py {servers}`,
  broken,
})

export const libraries: readonly Library[] = [
  {
    name: 'zoospec/client',
    prepare: () => Promise.resolve(undefined),
    version: () => '',
    command: () => 'node {adapters}/zoospec-client.mjs {servers}',
    broken: [],
  },
  {
    ...ofMaven("Apache's for Java", 'JavaClient', apacheJars(currentRelease)),
    version: () => currentRelease,
    broken: ['CLIENT-15', 'CLIENT-48'],
  },
  {
    ...ofMaven('Curator', 'CuratorClient', curatorJars),
    version: () => pinned('curator'),
    broken: ['CLIENT-13', 'CLIENT-15', 'CLIENT-34', 'CLIENT-35', 'CLIENT-48', 'WATCHER-60'],
    racy: ['CLIENT-18'],
  },
  {
    name: "Apache's for C",
    prepare: (folder) =>
      Promise.resolve(
        failure(
          'it needs a C compiler and libzookeeper-mt-dev',
          ...([
            'cc',
            '-std=gnu23',
            '-DTHREADED',
            'adapters/c-client.c',
            '-o',
            join(folder, 'c-client'),
          ] as const),
          '-lzookeeper_mt',
        ),
      ),
    version: () => versionOf('libzookeeper-mt2'),
    command: (folder) => `${folder}/c-client {servers}`,
    broken: ['CLIENT-10', 'CLIENT-44', 'WATCHER-60'],
  },
  ofPython('kazoo', [
    'CLIENT-13',
    'CLIENT-15',
    'CLIENT-35',
    'CLIENT-37',
    'CLIENT-43',
    'CLIENT-66',
    'CLIENT-70',
    'CLIENT-73',
    'CLIENT-76',
  ]),
  {
    ...ofPython('aiozk', [
      'CLIENT-10',
      'CLIENT-13',
      'CLIENT-15',
      'CLIENT-30',
      'CLIENT-70',
      'CLIENT-73',
      'WATCHER-60',
    ]),
    racy: ['CLIENT-16', 'CLIENT-21', 'CLIENT-66'],
  },
  {
    name: 'go-zookeeper/zk',
    prepare: (folder) =>
      Promise.resolve(
        failure(
          'it needs Go and `.ci/install go`',
          ...(['env', '-C', pins, `GOMODCACHE=${goModules}`, 'GOFLAGS=-modcacherw', 'go', 'build'] as const),
          ...['-o', join(folder, 'go-client'), '../../adapters/go-client.go'],
        ),
      ),
    version: () => pinned('go'),
    command: (folder) => `${folder}/go-client {servers}`,
    broken: ['CLIENT-11', 'CLIENT-13', 'CLIENT-15', 'CLIENT-18', 'CLIENT-35', 'CLIENT-41'],
  },
  {
    name: 'zookeeper-client for Rust',
    prepare: () =>
      Promise.resolve(
        failure(
          'it needs a current Rust and a C compiler',
          ...(['cargo', 'build', '--locked', '--manifest-path', join(pins, 'Cargo.toml')] as const),
          ...['--target-dir', rustBuild],
        ),
      ),
    version: () => pinned('rust'),
    command: () => `${rustBuild}/debug/rust-client {servers}`,
    broken: ['CLIENT-15', 'CLIENT-19', 'CLIENT-46', 'WATCHER-60'],
  },
  {
    name: 'node-zookeeper-client',
    prepare: () => missing('node-zookeeper-client', (line) => void process.stderr.write(`${line}\n`)),
    version: () => versions['node-zookeeper-client'],
    command: () =>
      `cd ${folderOf('node-zookeeper-client')} && node {adapters}/node-zookeeper-client.mjs {servers}`,
    broken: [
      'CLIENT-11',
      'CLIENT-15',
      'CLIENT-18',
      'CLIENT-21',
      'CLIENT-29',
      'CLIENT-34',
      'CLIENT-35',
      'CLIENT-41',
      'CLIENT-50',
      'CLIENT-66',
      'CLIENT-80',
      'WATCHER-60',
    ],
  },
  {
    name: 'zookeeper',
    prepare: (folder) => Promise.resolve(installAddon(folder)),
    version: () => versions.zookeeper,
    command: (folder) =>
      `cd ${folder} && ${addonNodeIn(folder)}/bin/node {adapters}/zookeeper-of-npm.mjs {servers} 3>&1 >&2`,
    broken: ['CLIENT-10', 'CLIENT-35', 'CLIENT-44', 'WATCHER-60', 'WIRE-15'],
  },
]
