/** Packs from a staging folder, so that a package can have another package.json than the checkout. */
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findWebAddress, withAbsoluteLinks } from './absolute-links.js'

/** Runs `npm pack` with `args` on a temporary folder that has the manifest and the files that `fill` writes. */
export async function packStaged(
  manifest: object,
  fill: (folder: string) => Promise<void> | void,
  args: readonly string[],
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'zoospec-staged-'))
  try {
    await fill(folder)
    writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
    // On Windows, `npm` is a batch file, which only a shell can start. npm gives its scripts the path of its program.
    const program = process.env['npm_execpath']
    const [command, ...first] = program?.endsWith('npm-cli.js') ? [process.execPath, program] : ['npm']
    execFileSync(command!, [...first, 'pack', folder, ...args], { stdio: 'inherit' })
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

interface Manifest {
  readonly files: readonly string[]
  readonly repository?: string | { readonly url?: string }
}

/** Packs a checkout without its development dependencies and its scripts, which npm would ask users to allow. */
export function packWithoutScripts(checkout: string, args: readonly string[]): Promise<void> {
  const manifest = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as Manifest
  // Each pattern's folder is copied completely, and npm applies the patterns to the copy.
  const paths = manifest.files
    .filter((path) => !path.startsWith('!'))
    .map((path) => path.replace(/\/[^/]*[*{].*/, ''))
  const fill = (folder: string) => {
    for (const path of [...paths, 'LICENSE'])
      cpSync(join(checkout, path), join(folder, path), { recursive: true })
    writeFileSync(join(folder, 'README.md'), buildReadme(checkout, manifest))
  }
  return packStaged(
    { ...manifest, scripts: undefined, allowScripts: undefined, devDependencies: undefined },
    fill,
    args,
  )
}

function buildReadme(checkout: string, { repository }: Manifest): string {
  const readme = readFileSync(join(checkout, 'README.md'), 'utf8')
  const address = findWebAddress(repository)
  if (address === undefined) {
    console.error(
      "The README's links stay relative. Before publishing, run: npm pkg set repository.url=https://HOST/OWNER/NAME",
    )
    return readme
  }
  // The links of a published version must survive later renames.
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: checkout, encoding: 'utf8' })
  return withAbsoluteLinks(readme, address, status === 0 ? stdout.trim() : 'HEAD')
}
