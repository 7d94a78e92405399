/**
 * An empty project that has installed the packed package, the packages that it needs, and the examples of a page: code blocks
 * that name their file. The packages that zoospec depends on are the checkout's: nothing is fetched.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'

export interface Manifest {
  readonly dependencies: Readonly<Record<string, string>>
  readonly scripts: Readonly<Record<string, string>>
}

/** npm's package, packed once: that takes seconds. */
let made: Package | undefined
export const npmPackage = (): Package => (made ??= pack())

interface Package {
  readonly archive: string
  readonly files: readonly { readonly path: string }[]
}

function pack(): Package {
  const folder = mkdtempSync(join(tmpdir(), 'zoospec-packed-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  const args = ['pack', '--ignore-scripts', '--json', '--pack-destination', folder]
  // npm 12 prints an object by package name, and earlier versions an array.
  const printed = JSON.parse(execFileSync('npm', args, { encoding: 'utf8' })) as Record<string, Pick<Package, 'files'> & { filename: string }>
  const { filename, files } = Object.values(printed)[0]!
  return { archive: join(folder, filename), files }
}

/** The `node_modules` of all projects of this process, unpacked once: the package has thousands of files. */
let modules: string | undefined

function unpack(): string {
  const { archive } = npmPackage()
  const folder = join(dirname(archive), 'node_modules')
  mkdirSync(join(folder, 'zoospec'), { recursive: true })
  execFileSync('tar', ['-xzf', archive, '-C', join(folder, 'zoospec'), '--strip-components=1'])
  const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8')) as Manifest
  for (const name of [...Object.keys(dependencies), 'ava', 'jest', 'vitest', 'z3-solver', '@types/node']) {
    const link = join(folder, name)
    mkdirSync(dirname(link), { recursive: true })
    symlinkSync(resolve('node_modules', name), link)
  }
  return folder
}

export class PackedProject {
  readonly folder = mkdtempSync(join(tmpdir(), 'zoospec-project-'))
  readonly installed = join(this.folder, 'node_modules/zoospec')

  constructor(private readonly page: string) {}

  install(): void {
    symlinkSync((modules ??= unpack()), join(this.folder, 'node_modules'))
    writeFileSync(join(this.folder, 'package.json'), JSON.stringify({ name: 'project', type: 'module' }))
    for (const [, name, text] of this.page.matchAll(/^```\w+ file=(\S+)\n([^]*?)^```$/gm))
      writeFileSync(join(this.folder, name!), text!)
  }

  /** Runs a program of Node's in the project: `passed`, or all that it printed. */
  run(...args: string[]): string {
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('NODE_')))
    const { status, stdout, stderr, error } = spawnSync(process.execPath, args, {
      cwd: this.folder,
      encoding: 'utf8',
      env,
      // ava can't interrupt a synchronous call.
      timeout: 180_000,
      killSignal: 'SIGKILL',
    })
    return status === 0 ? 'passed' : `${stdout}${stderr}${error?.message ?? ''}`
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true })
  }
}
