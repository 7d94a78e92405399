/** Formats `docs/known-bugs.md` from the variants. A bug that has an entry in `docs/deviations.md` gets that entry's title. */
import { loadVariant } from '../../src/check/io/variant-file.js'
import { variantFile } from '../checkout.js'
import { formatTable, linkEntry } from './bug-markdown.js'
import type { ApacheBug } from '../traceability/apache-bugs.js'
import { knownBugs } from '../check/known-bugs.js'

export async function knownBugsPage(bugs: readonly ApacheBug[]): Promise<string> {
  const rows = await Promise.all(
    knownBugs().map(async (id) => {
      const { title, bounds } = await loadVariant(variantFile(id))
      const entry = findEntry(bugs, id)
      return [
        `[${id}](../spec/variants/README.md#${id})`,
        `${entry === undefined ? title : linkEntry(entry)} ([play](bugs/${id}.txt))`,
        Object.entries(bounds)
          .map(([name, value]) => `${name}=${String(value)}`)
          .join(' '),
      ]
    }),
  )
  return `# Known bugs

Each of these bugs is a [variant](changing-the-protocol.md) of the spec, in which the model checker finds it again. Most come from releases of Apache ZooKeeper or of client libraries. The bounds are the limits of that search, where they differ from the defaults.

\`\`\`sh
npx zoospec check --variant spec/variants/NAME.ts    # finds the bug
npx zoospec explore docs/bugs/NAME.txt               # plays its counterexample
npx zoospec replay docs/bugs/NAME.txt --on-servers   # tries it on zoospec's servers
\`\`\`

Each counterexample also has a sequence diagram, such as [this one](bugs/acks-outlive-connection.svg). \`npm run task bugs\` finds all of them again.

<!-- Written by \`npm run generate deviations\`. -->

${formatTable(['variant', 'bug', 'bounds'], rows)}
`
}

/** An entry specifies the variant's counterexample as its animation, or else a longer one and the variant's issue. */
const findEntry = (bugs: readonly ApacheBug[], id: string): ApacheBug | undefined =>
  bugs.find(({ animation }) => animation === `bugs/${id}.txt`) ??
  bugs.find(
    ({ animation, issues }) => animation?.startsWith('findings/') && issues.includes(id.toUpperCase()),
  )
