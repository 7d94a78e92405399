/** The help of a command, as the command prints it. */
import { runCommand } from '../../src/cli/run-command.js'

export async function helpOf(verb: string): Promise<string> {
  let text = ''
  await runCommand([...verb.split(' '), '--help'], (part) => (text += part))
  return text
}

/** The help with that of each model that it lists. Each `--no-` flag gets a row. */
export async function wholeHelpOf(verb: string): Promise<string> {
  const help = await helpOf(verb)
  const models = /^Models: ([^.]+)/m.exec(help)?.[1]!.split(/,\s/)
  if (models === undefined) return help
  const helps = [...models, 'own.txt', 'own.ts'].map((model) => helpOf(`${verb} --model ${model}`))
  return (await Promise.all(helps)).join('').replaceAll(/; (--no-\S+)/g, '\n  $1 ')
}
