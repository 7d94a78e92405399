/** The help of a verb, as the command prints it. */
import { runCommand } from '../../src/cli/run-command.js'

export async function helpOf(verb: string): Promise<string> {
  let text = ''
  await runCommand([...verb.split(' '), '--help'], (part) => (text += part))
  return text
}
