/** The client libraries that this folder pins: their versions, and where they are installed. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../checkout.js'
import { apacheJars, currentRelease } from './apache-releases.js'

export const pins = join(root, 'tools/install')

/** The file that pins each library, and its line there. */
const pinOf = {
  curator: ['pom.xml', /curator-framework<\/artifactId><version>([^<]+)/],
  kazoo: ['requirements.txt', /^kazoo==(\S+)/m],
  aiozk: ['requirements.txt', /^aiozk==(\S+)/m],
  go: ['go.mod', /go-zookeeper\/zk v(\S+)/],
  rust: ['Cargo.toml', /^zookeeper-client = \{ version = "=([^"]+)/m],
} as const

export function pinned(library: keyof typeof pinOf): string {
  const [file, line] = pinOf[library]
  return line.exec(readFileSync(join(pins, file), 'utf8'))![1]!
}

/** It has the packages of `requirements.txt`. */
export const python = join(root, '.installed/python/bin/python')
export const goModules = join(root, '.installed/go')
export const rustBuild = join(root, '.installed/rust')

export const curatorFolder = join(root, '.installed/java/curator')

export const isCuratorInstalled = existsSync(curatorFolder)

/** Curator's class path, with the client of the current release. */
export const curatorJars: readonly string[] = [...apacheJars(currentRelease), join(curatorFolder, '*')]
