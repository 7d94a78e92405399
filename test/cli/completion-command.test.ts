/** `zoospec completion`: the suggestions of bash and zsh. */
// runner: large
import { execFileSync, spawnSync } from 'node:child_process'
import test from 'ava'
import { bashScript, completionOf, completionScript } from '../../src/cli/completion.js'
import { UsageError } from '../../src/cli/usage.js'
import { commands } from '../../src/cli/commands.js'
import { temporaryFolder } from '../support/folders.js'
import { ifInstalled, onPosix } from '../support/skips.js'

/** What bash completes the last word to. */
async function offered(...words: readonly string[]): Promise<readonly string[]> {
  const script = `${await completionScript('bash', commands)}
COMP_WORDS=(zoospec "$@"); COMP_CWORD=$#; _zoospec; printf '%s\\n' "\${COMPREPLY[@]}"`
  return execFileSync('bash', ['-c', script, 'bash', ...words], { encoding: 'utf8' })
    .trim()
    .split('\n')
}

onPosix(test)('the first word is a verb, the second may belong to it', async (t) => {
  t.deepEqual(await offered('che'), ['check'])
  t.true((await offered('')).includes('trace'))
  t.deepEqual(await offered('trace', ''), ['check'])
  t.deepEqual(await offered('conform', 'pe'), ['peer'])
  t.deepEqual(await offered('log', ''), ['show', 'verify', 'recover'])
})

onPosix(test)("behind a verb come its own flags, a model's bounds too; else files", async (t) => {
  t.deepEqual(await offered('check', '--trans'), ['--transactions'])
  t.true((await offered('conform', 'peer', '--')).includes('--real'))
  t.deepEqual(await offered('replay', 'docs/'), [''])
})

test('the printed script is that of the declared flags', async (t) => {
  t.is(await completionScript('bash', commands), await bashScript(commands))
})

const withZsh = ifInstalled(spawnSync('zsh', ['--version']).status === 0, 'zsh', test)

withZsh('zsh completes with or without an earlier compinit, and keeps other completions', async (t) => {
  const env = { ...process.env, ZDOTDIR: temporaryFolder(t) }
  const script = await completionScript('zsh', commands)
  const typed = `${script}compdef _files other\n${script}print $_comps[other] $_comps[zoospec]
COMP_WORDS=(zoospec check --trans); COMP_CWORD=2; compgen -F _zoospec`
  const { stdout, stderr } = spawnSync('zsh', ['-fc', typed], { env, encoding: 'utf8' })
  t.is(stderr, '')
  t.regex(stdout, /^_files .*-F _zoospec\n[^]*^--transactions$/m)
})

test('other shells are refused', async (t) => {
  await t.throwsAsync(completionOf(commands).main(['fish']), {
    instanceOf: UsageError,
    message: /found "fish"/,
  })
})
