/**
 * Draws the message flow of an ensemble, phase by phase: a sequence diagram for each part of a scenario with
 * a command `picture NAME`. The scenario is run again, so a picture shows the current machines.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { addFootnotes } from '../../src/diagram/footnotes.js'
import { stepMarks } from '../../src/diagram/io/step-marks.js'
import { sequenceMermaid } from '../../src/diagram/sequence/sequence-mermaid.js'
import { sequenceSvg } from '../../src/diagram/sequence/sequence-svg.js'
import { sequenceOf, type Sequence } from '../../src/diagram/sequence/sequence.js'
import { type ScenarioResult, playEnsemble } from '../../src/check/scenario/run-ensemble.js'
import { findRoot } from '../../src/base/io/read-rules.js'
import { parseScenario } from '../../src/compare/scenario/scenario-file.js'
import { decodeText } from '../../src/base/text/decode-text.js'

/** The folders whose scenarios have pictures. */
export const picturedFolders = ['spec/ensemble/scenarios', 'spec/reconfiguration/scenarios']

/** The files: for each picture the SVG, and a page with the Mermaid diagram. */
export function drawFlows(): readonly { readonly name: string; readonly text: string }[] {
  return picturedFolders.flatMap(drawFolder)
}

function drawFolder(scenarios: string): ReturnType<typeof drawFlows> {
  const folder = join(findRoot(), scenarios)
  const files = readdirSync(folder).filter((name) => name.endsWith('.txt'))
  return files.sort().flatMap((file) => {
    const outcome = playEnsemble(parseScenario(decodeText(readFileSync(join(folder, file)))), file)
    return picturesIn(outcome).flatMap((picture) => {
      const sequence = flowOf(outcome, picture)
      const title = picture.replaceAll('-', ' ')
      const from = `From [${file}](../../${scenarios}/${file}).`
      const mermaid = `# Message flow: ${title}\n\n${from}\n\n\`\`\`mermaid\n${sequenceMermaid(sequence)}\`\`\`\n`
      return [
        {
          name: `flow-${picture}.svg`,
          text: addFootnotes(sequenceSvg(sequence, `Message flow: ${title}`), stepMarks()),
        },
        { name: `flow-${picture}.md`, text: mermaid },
      ]
    })
  })
}

function picturesIn({ blocks }: ScenarioResult): readonly string[] {
  return [...new Set(blocks.flat().flatMap(({ picture }) => picture ?? []))]
}

/** The steps of a picture, between the servers that take part. */
export function flowOf({ processes, blocks }: ScenarioResult, picture: string): Sequence {
  const steps = blocks
    .flat()
    .filter((outcome) => outcome.picture === picture)
    .map(({ step }) => step)
  const part = steps.flatMap(({ process, messages, changes }) => [
    ...(process === undefined ? [] : [process]),
    ...messages.flatMap(({ from, to }) => [from, to]),
    ...changes.map(({ what }) => processes.indexOf(what)),
  ])
  const shown = processes.map((_, process) => process).filter((process) => part.includes(process))
  const place = (process: number) => shown.indexOf(process)
  return sequenceOf({
    processes: shown.map((process) => processes[process]!),
    violation: null,
    steps: steps.map(({ process, messages, text, changes, ...step }) => ({
      ...step,
      text: messages.some(({ as }) => as === 'taken') ? withoutPacket(text) : text,
      changes: changes.map(({ what, ...change }) => ({
        ...change,
        what: process !== undefined && what === processes[process] ? '' : what,
      })),
      ...(process === undefined ? {} : { process: place(process) }),
      messages: messages.map(({ from, to, ...message }) => ({
        ...message,
        from: place(from),
        to: place(to),
      })),
    })),
  })
}

/** The text of an arrival without the part that its arrow shows. */
function withoutPacket(text: string): string {
  return text.replace(/( takes [A-Z]+) .*$/, '$1')
}
