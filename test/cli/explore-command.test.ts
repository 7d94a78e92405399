/** `zoospec explore`: the pages that it serves, and the input that it refuses. */
// runner: needs site
import { readFileSync, writeFileSync } from 'node:fs'
import { get } from 'node:http'
import { join, resolve } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { exploreUntil } from '../../src/cli/explore/explore-command.js'
import { temporaryFile, temporaryFolder } from '../support/folders.js'

/** The address that is printed, while the site is served. */
async function explored(t: ExecutionContext, ...args: string[]): Promise<URL> {
  const end = new AbortController()
  let served: Promise<number>
  const address = await new Promise<string>((resolve, reject) => {
    served = exploreUntil([...args, '--no-open'], end.signal, resolve)
    served.catch(reject)
  })
  t.teardown(async () => {
    end.abort()
    await served
  })
  return new URL(address.trim())
}

const textAt = async (url: URL, path: string) => (await fetch(new URL(path, url))).text()

test('alone it opens the first page, on this machine only', async (t) => {
  const url = await explored(t)
  t.is(url.hostname, '127.0.0.1')
  t.regex(await textAt(url, ''), /How ZooKeeper works/)
  t.is((await fetch(new URL('../package.json', url))).status, 404)
  t.is((await fetch(new URL('%2e%2e/%2e%2e/package.json', url))).status, 404)
  t.is((await fetch(new URL('..%5c..%5cpackage.json', url))).status, 404)
})

test('another site whose name leads here reads nothing', async (t) => {
  const { port } = await explored(t)
  const status = await new Promise((resolve, reject) =>
    get({ port, host: '127.0.0.1', headers: { host: `elsewhere.example:${port}` } }, (answer) => {
      answer.resume()
      resolve(answer.statusCode)
    }).on('error', reject),
  )
  t.is(status, 403)
})

test('a counterexample and a trace open as films, a model in the explorer', async (t) => {
  const bug = await explored(t, 'docs/bugs/zookeeper-4643.txt')
  t.is(bug.pathname + bug.hash, '/#file=zookeeper-4643.txt')
  t.regex(await textAt(bug, 'opened/zookeeper-4643.txt'), /BROADCAST-77/)
  const trace = await explored(t, 'docs/walks/wrong-version.ndjson')
  t.is(trace.hash, '#file=wrong-version.ndjson')
  t.is((await explored(t, '--model', 'election')).hash, '#model=election')
})

test('a variant is served as a module, and no other file', async (t) => {
  const url = await explored(t, '--variant', 'docs/examples/ack-early.ts')
  const own = await textAt(url, 'modules/own.js')
  t.regex(own, /export \{ variant \} from '\/modules\/0\/ack-early\.js'/)
  const module = await textAt(url, 'modules/0/ack-early.js')
  t.notRegex(module, /from 'zoospec/)
  t.notRegex(module, /from '\.\./)
  t.is((await fetch(new URL('modules/1/passwd.js', url))).status, 404)
})

test("a counterexample of somebody's own variant brings the variant along", async (t) => {
  const folder = temporaryFolder(t)
  const variant = resolve('docs/examples/ack-early.ts')
  const scenario = readFileSync('docs/bugs/zookeeper-4643.txt', 'utf8')
  const file = join(folder, 'found.txt')
  writeFileSync(file, scenario.replace(/^variant .*$/m, `variant ${variant}`))
  const url = await explored(t, file)
  t.is(new URLSearchParams(url.hash.slice(1)).get('variant'), variant)
  t.regex(await textAt(url, 'modules/own.js'), /ack-early/)
})

test('a recipe of one’s own is served as a module, and other models are refused', async (t) => {
  const url = await explored(t, '--model', 'docs/examples/own-lock.js')
  t.is(new URLSearchParams(url.hash.slice(1)).get('model'), 'docs/examples/own-lock.js')
  t.regex(await textAt(url, 'modules/own.js'), /export \{ recipe \} from '\/modules\/0\/own-lock\.js'/)
  const other = exploreUntil(['--model', 'docs/examples/lost-update.ts'], AbortSignal.abort(), () => {})
  const { message } = await t.throwsAsync(other)
  t.regex(message, /lost-update\.ts: the explorer needs export const recipe/)
})

test('a procedure of operators is served as a module', async (t) => {
  const procedure = 'spec/reconfiguration/procedures/two-to-one.txt'
  const url = await explored(t, '--model', procedure)
  t.is(new URLSearchParams(url.hash.slice(1)).get('model'), procedure)
  t.regex(await textAt(url, 'modules/own.js'), /^export const procedure = ".*start 1 with 1/)
})

test('an address that somebody sends opens the same path here, with the variant if it is here too', async (t) => {
  const sent = 'explorer.html#model=ensemble&variant=test%2Fsite%2Fthrowing-variant.ts&path=0.0'
  const url = await explored(t, `http://127.0.0.1:7/${sent}`)
  t.is(url.href, new URL(sent, url).href)
  t.regex(await textAt(url, 'modules/own.js'), /throwing-variant/)
})

test('an address that somebody sends keeps the explorer’s tab', async (t) => {
  const url = await explored(t, 'http://127.0.0.1:7/explorer.html?tab=play-election#zxids=7.8')
  t.is(url.search + url.hash, '?tab=play-election#zxids=7.8')
})

test('it ends with Ctrl-C, and that is no failure', async (t) => {
  const end = new AbortController()
  t.is(await exploreUntil(['--no-open'], end.signal, () => end.abort()), 0)
})

test('a variant that is broken while it is open says what is wrong', async (t) => {
  const file = join(temporaryFolder(t), 'mine.ts')
  // As somebody writes it who has installed the package.
  const whole = readFileSync('test/site/throwing-variant.ts', 'utf8')
    .replace('../../spec/variants/index.js', 'zoospec/variant')
    .replaceAll(/'\.\.\/\.\.\/(spec\/.*)\.js'/g, "'zoospec/$1'")
  writeFileSync(file, whole)
  const url = await explored(t, '--variant', file)
  writeFileSync(file, `// It is taken from 'elsewhere'.\n${whole}`)
  t.regex(await textAt(url, 'modules/0/mine.js'), /^\/\/ It is taken from 'elsewhere'/)
  writeFileSync(file, whole.replace('defineVariant({', 'defineVariant(('))
  t.regex(await textAt(url, 'modules/0/mine.js'), /^throw new Error\("[^"]*mine\.ts:\d+/)
  writeFileSync(file, "import './nothing.js'\n")
  t.regex(await textAt(url, 'modules/0/mine.js'), /mine\.ts imports \.\/nothing\.js/)
})

test('a file that cannot be opened is reported', async (t) => {
  const wrong = temporaryFile(t, 'wrong.txt', 'nothing\n')
  const refused = (...args: string[]) =>
    t.throwsAsync(exploreUntil(args, new AbortController().signal, () => {}))
  t.regex((await refused(wrong)).message, /wrong\.txt/)
  t.is((await refused('nowhere.txt')).message, 'there is no file nowhere.txt')
  t.regex((await refused('docs/bugs')).message, /docs\/bugs is a directory/)
  t.regex((await refused('--model', 'elecion')).message, /there is no model elecion.*election/)
  t.regex((await refused('--model', 'tree', 'nowhere.txt')).message, /use only one of them/)
})
