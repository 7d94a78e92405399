/** Formats `docs/commands.md` from the help of each command, so that the reference can't differ from the program. */
import { runCommand } from '../../src/cli/run-command.js'
import { commands } from '../../src/cli/commands.js'

export const commandsFile = 'docs/commands.md'

async function formatHelp(words: readonly string[]): Promise<string> {
  let help = ''
  await runCommand([...words, '--help'], (part) => (help += part))
  return `\`\`\`text\n${help.trimEnd()}\n\`\`\``
}

export async function commandsPage(): Promise<string> {
  const sections = await Promise.all(
    commands.map(async ({ name }) => `## zoospec ${name}\n\n${await formatHelp(name.split(' '))}`),
  )
  return `# Commands

This page shows what each command prints with \`--help\`. In a clone, run a command as \`npx zoospec COMMAND\`.

<!-- Written by \`npm run generate commands\`. Edit the help in src/cli. -->

${[await formatHelp([]), ...sections].join('\n\n')}
`
}
