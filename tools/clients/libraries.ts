/** The client libraries that `zoospec conform client` has adapters for: how to build and start them, and which rules they break. */
import { execFileSync, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { folderOf, missing, type NpmClient, python, versions } from '../bench/clients/installed-clients.js'

export interface Library {
  readonly name: string
  /** Builds the adapter in a folder, or installs the library. @returns why it can't be tested */
  readonly prepare: (folder: string) => Promise<string | undefined>
  readonly version: () => string
  readonly command: (folder: string) => string
  /** The rules that it breaks, as docs/findings.md has them. */
  readonly broken: readonly string[]
}

// TLS needs two parts of Netty that Debian's jar doesn't name.
const jars = ['zookeeper', 'zookeeper-jute', 'slf4j-api', 'netty-codec', 'netty-resolver']
  .map((name) => `/usr/share/java/${name}.jar`)
  .join(':')

/** Runs a program. @returns the reason if it fails */
function failure(reason: string, program: string, ...args: readonly string[]): string | undefined {
  return spawnSync(program, args).status === 0 ? undefined : reason
}

/** Without Debian's revision. */
const versionOf = (debianPackage: string): string =>
  execFileSync('dpkg-query', ['-W', '-f', '${Version}', debianPackage], { encoding: 'utf8' }).split('-')[0]!

const ofNpm = (name: NpmClient, adapter: string, broken: readonly string[]): Library => ({
  name,
  prepare: () => missing(name, (line) => void process.stderr.write(`${line}\n`)),
  version: () => versions[name],
  command: () => `cd ${folderOf(name)} && node {adapters}/${adapter}`,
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
    name: "Apache's for Java",
    prepare: (folder) =>
      Promise.resolve(
        failure(
          'it needs a JDK and libzookeeper-java',
          ...(['javac', '-cp', jars, '-d', folder, 'adapters/JavaClient.java'] as const),
        ),
      ),
    version: () => versionOf('libzookeeper-java'),
    command: (folder) =>
      `java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp ${jars}:${folder} JavaClient {servers}`,
    broken: ['CLIENT-15', 'CLIENT-48'],
  },
  {
    name: "Apache's for C",
    prepare: (folder) =>
      Promise.resolve(
        failure(
          'it needs a C compiler and libzookeeper-mt-dev',
          ...(['cc', '-DTHREADED', 'adapters/c-client.c', '-o', join(folder, 'c-client')] as const),
          '-lzookeeper_mt',
        ),
      ),
    version: () => versionOf('libzookeeper-mt2'),
    command: (folder) => `${folder}/c-client {servers}`,
    broken: ['CLIENT-10', 'CLIENT-44', 'WATCHER-60'],
  },
  {
    name: 'kazoo',
    prepare: () => missing('kazoo', () => {}),
    version: () => versionOf('python3-kazoo'),
    command: () => `${python} {adapters}/kazoo-client.py {servers}`,
    broken: [
      'CLIENT-13',
      'CLIENT-15',
      'CLIENT-35',
      'CLIENT-37',
      'CLIENT-43',
      'CLIENT-70',
      'CLIENT-73',
      'CLIENT-76',
    ],
  },
  {
    name: 'go-zookeeper',
    prepare: (folder) =>
      Promise.resolve(
        failure(
          'it needs golang-go and golang-github-samuel-go-zookeeper-dev',
          ...(['env', 'GO111MODULE=off', 'GOPATH=/usr/share/gocode', 'go', 'build'] as const),
          ...['-o', join(folder, 'go-client'), 'adapters/go-client.go'],
        ),
      ),
    version: () => versionOf('golang-github-samuel-go-zookeeper-dev'),
    command: (folder) => `${folder}/go-client {servers}`,
    broken: ['CLIENT-11', 'CLIENT-13', 'CLIENT-15', 'CLIENT-18', 'CLIENT-35', 'CLIENT-41'],
  },
  ofNpm('node-zookeeper-client', 'node-zookeeper-client.mjs {servers}', [
    ...[
      'CLIENT-11',
      'CLIENT-15',
      'CLIENT-18',
      'CLIENT-21',
      'CLIENT-29',
      'CLIENT-34',
      'CLIENT-35',
      'CLIENT-41',
      'CLIENT-50',
    ],
    ...['CLIENT-66', 'CLIENT-80', 'WATCHER-60'],
  ]),
  ofNpm('zookeeper', 'zookeeper-of-npm.mjs {servers} 3>&1 >&2', [
    'CLIENT-10',
    'CLIENT-35',
    'CLIENT-44',
    'WATCHER-60',
    'WIRE-15',
  ]),
]
