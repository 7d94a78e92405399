/** npm's clients are no dependencies of zoospec. npm installs them into a temporary directory, where later runs find them again. */
import { execFile } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'

export const versions = { 'node-zookeeper-client': '1.1.3', zookeeper: '7.3.0' }
type NpmClient = keyof typeof versions

/** An addon is compiled for one version of Node's binary interface. */
export const folderOf = (name: NpmClient): string =>
  join(tmpdir(), 'zoospec-clients', `${name}-${versions[name]}-abi${process.versions.modules}`)

/** Installs a client if it is not there. @returns why it can't be had */
export async function missing(name: NpmClient, say: (line: string) => void): Promise<string | undefined> {
  if (await isLoadable(name)) return undefined
  const folder = folderOf(name)
  const wanted = `${name}@${versions[name]}`
  say(`installing ${wanted} in ${folder}`)
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'package.json'), '{ "private": true }\n')
  try {
    await promisify(execFile)('npm', ['install', '--no-audit', '--no-fund', wanted], { cwd: folder })
  } catch (error) {
    const { stderr = String(error) } = error as { readonly stderr?: string }
    return `npm can't install it: ${stderr.trim().split('\n').slice(0, 3).join(' ')}`
  }
  if (await isLoadable(name)) return undefined
  return `Node ${process.version} can't load it from ${folder}; delete that folder, and check that npm's nodedir isn't another Node's`
}

/** In another process, since an addon can end its process. */
async function isLoadable(name: NpmClient): Promise<boolean> {
  const loading = promisify(execFile)(process.execPath, ['-e', `require('${name}')`], { cwd: folderOf(name) })
  return loading.then(
    () => true,
    () => false,
  )
}
