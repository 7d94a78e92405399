/** The releases of Apache ZooKeeper that tests and benchmarks run, and where their jars are. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../checkout.js'

export const apacheReleases = ['3.8.0', '3.8.7', '3.9.6', '3.9.7', '3.10.0'] as const
export type ApacheRelease = (typeof apacheReleases)[number]

/** The peer of the pre-merge checks. */
export const currentRelease: ApacheRelease = '3.9.6'

/** The release to which we advise operators to upgrade, and the peer of the benchmarks. */
export const newestRelease: ApacheRelease = apacheReleases.at(-1)!

/** The spec doesn't describe this release. A test only checks that `zoospec conform` doesn't harm it. */
export const olderRelease = '3.6.4'

const fromMaven = join(root, '.installed/java')

function jarsIn(name: string): readonly string[] {
  const folder = join(fromMaven, name)
  const names = existsSync(folder) ? readdirSync(folder).sort() : []
  return names.map((each) => join(folder, each))
}

/** Debian's jar names its libraries in its manifest, except those that TLS and the admin server need. */
const fromDebian = ['zookeeper', 'netty-codec', 'netty-resolver', 'servlet-api'].map(
  (name) => `/usr/share/java/${name}.jar`,
)

/** The jars of a release, the server's own first. 3.8.0 is Debian's package, and `pom.xml` brings the others. They share the libraries of 3.9.6, so 3.10.0 lacks the Jetty 12 of its admin server. */
export function apacheJars(release: ApacheRelease | typeof olderRelease): readonly string[] {
  if (release === '3.8.0') return fromDebian
  const own = ['zookeeper', 'zookeeper-jute'].map((name) => join(fromMaven, `${name}-${release}.jar`))
  return [...own, ...jarsIn('libraries')]
}

/** The logger of a release and the folder of its configuration, which writes `zookeeper.log` into `zookeeper.log.dir`. */
export const loggerClassPath = (release: ApacheRelease): readonly string[] =>
  release === '3.8.0'
    ? ['/etc/zookeeper/conf', '/usr/share/java/slf4j-log4j12.jar', '/usr/share/java/log4j-1.2.jar']
    : [join(root, 'tools/install/logger'), ...jarsIn('logger')]

export const isReleaseInstalled = (release: ApacheRelease): boolean => apacheJars(release).every(existsSync)
