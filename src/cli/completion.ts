/** `zoospec completion`: a shell script that completes commands, their flags, and files. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { defineSyntax, parseArguments, allFlags } from './arguments/syntax.js'
import { isCurrent } from './serve/load-serve.js'
import { UsageError } from './usage.js'
import type { Command, CommandModule } from './command.js'

const syntax = defineSyntax({
  usage: 'completion bash|zsh',
  about: `Prints a script with which your shell completes commands, flags and files of zoospec. To load it in the current shell:
  source <(zoospec completion bash)
To load it in every shell, add that line to ~/.bashrc. For zsh, use ~/.zshrc and \`zoospec completion zsh\`.`,
  positional: { max: 1 },
  flags: {},
})

/** The build writes the script here: loading all commands would delay each new shell by seconds. */
export const builtScript = fileURLToPath(new URL('./completion.bash', import.meta.url))

export const completionOf = (commands: readonly Command[]): CommandModule => ({
  syntax,
  async main(args) {
    const { positional } = parseArguments(syntax, args)
    const [shell] = positional
    if (shell !== 'bash' && shell !== 'zsh')
      throw new UsageError(`completion needs bash or zsh${shell === undefined ? '' : `, found "${shell}"`}`)
    process.stdout.write(await completionScript(shell, commands))
    return 0
  },
})

/** bashcompinit needs compinit, but a second compinit would forget other completions. `-i` skips insecure folders without asking. */
const zshPrelude = `(( $+functions[compdef] )) || { autoload -Uz compinit && compinit -i; }
autoload -U +X bashcompinit && bashcompinit
`

export async function completionScript(shell: 'bash' | 'zsh', commands: readonly Command[]): Promise<string> {
  const script = isCurrent(builtScript) ? readFileSync(builtScript, 'utf8') : await bashScript(commands)
  return shell === 'zsh' ? zshPrelude + script : script
}

export async function bashScript(commands: readonly Command[]): Promise<string> {
  const cases: string[] = []
  // The shell takes the first case that matches, so `conform peer` must precede `conform`.
  for (const { name, load } of commands.toSorted((one, other) => other.name.length - one.name.length)) {
    const flags = Object.keys(allFlags((await load()).syntax)).map((flag) => `--${flag}`)
    cases.push(`    '${name} '*) words='${flags.join(' ')}' ;;`)
  }
  // The second words of commands such as `trace check`.
  const seconds = commands.filter(({ name }) => name.includes(' ')).map(({ name }) => name.split(' '))
  const first = [...new Set(commands.map(({ name }) => name.split(' ')[0]))].join(' ')
  return `_zoospec() {
  local words='' written="\${COMP_WORDS[*]:1:$((COMP_CWORD-1))} " current="\${COMP_WORDS[COMP_CWORD]}"
  case "$written" in
    ' ') words='${first}' ;;
${cases.join('\n')}
  esac
${seconds.map(([one, two]) => `  if [ "$written" = '${one} ' ]; then words="$words ${two}"; fi`).join('\n')}
  COMPREPLY=($(compgen -W "$words" -- "$current"))
}
complete -o default -F _zoospec zoospec
`
}
