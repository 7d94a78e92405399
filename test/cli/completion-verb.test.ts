/** `zoospec completion`: bash's suggestions. */
import { execFileSync } from 'node:child_process'
import test from 'ava'
import { bashScript, completionOf, completionScript } from '../../src/cli/completion.js'
import { UsageError } from '../../src/cli/usage.js'
import { verbs } from '../../src/cli/verbs.js'
import { onPosix } from '../support/skips.js'

/** What bash completes the last word to. */
async function offered(...words: readonly string[]): Promise<readonly string[]> {
  const script = `${await completionScript('bash', verbs)}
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
})

onPosix(test)("behind a verb come its own flags, a model's bounds too; else files", async (t) => {
  t.deepEqual(await offered('check', '--trans'), ['--transactions'])
  t.true((await offered('conform', 'peer', '--')).includes('--launch'))
  t.deepEqual(await offered('replay', 'docs/'), [''])
})

test('the printed script is that of the declared flags', async (t) => {
  t.is(await completionScript('bash', verbs), await bashScript(verbs))
})

test('zsh runs the same, and other shells are refused', async (t) => {
  t.regex(await completionScript('zsh', verbs), /^autoload -U \+X bashcompinit && bashcompinit\n_zoospec\(\)/)
  await t.throwsAsync(completionOf(verbs).main(['fish']), { instanceOf: UsageError, message: /found "fish"/ })
})
