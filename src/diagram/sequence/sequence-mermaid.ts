/** A sequence diagram as Mermaid's sequenceDiagram, which GitHub shows in Markdown. */
import type { Sequence, SequenceMessage, SequenceStep } from './sequence.js'

/**
 * The diagram, without the Markdown fence. Messages are written where they arrive, with the number of the sending step.
 * @param marked the labels of steps that get a star and a background
 */
export function sequenceMermaid(
  { lifelines, steps, messages, violation }: Sequence,
  marked: ReadonlySet<string> = new Set(),
): string {
  const lines = ['sequenceDiagram']
  lifelines.forEach((name, at) => lines.push(`participant p${at} as ${escape(name)}`))
  // Mermaid's notes need a lifeline, and some models have no processes.
  if (lifelines.length === 0) lines.push('participant p0 as model')
  const labelOf = (row: number): string => steps[row - 1]?.label ?? 'the start'
  const all = lifelines.length > 1 ? `p0,p${lifelines.length - 1}` : 'p0'
  for (const step of steps) {
    const ends = messages.filter(({ ends }) => ends === step.number)
    const isMarked = marked.has(step.label)
    const own = [
      ...ends.map((message) => messageLine(message, step.number, labelOf(message.sent))),
      `Note over ${placeOf(step, all)}: ${isMarked ? '★ ' : ''}${escape(formatStep(step))}`,
    ]
    lines.push(...(isMarked ? ['rect rgba(191, 135, 0, 0.3)', ...own, 'end'] : own))
  }
  for (const { from, to, text, sent } of messages.filter(({ ends }) => ends === undefined))
    lines.push(`p${from}--)p${to}: ${escape(`${text} (under way since ${labelOf(sent)})`)}`)
  if (violation !== null)
    lines.push(`Note over ${all}: ${escape(`✗ ${violation.rule}: ${violation.name}. ${violation.found}`)}`)
  return `${lines.map((line, at) => (at === 0 ? line : `  ${line}`)).join('\n')}\n`
}

function messageLine({ from, to, text, sent, lost }: SequenceMessage, step: number, label: string): string {
  const since = sent > 0 && sent < step - 1 ? ` (sent in ${label})` : ''
  return `p${from}${lost ? '-x' : '->>'}p${to}: ${escape(text + (lost ? ' (lost)' : since))}`
}

function formatStep({ label, text, rules, kind }: SequenceStep): string {
  const mark = kind === 'crash' ? '✗ ' : kind === 'restart' ? '↻ ' : ''
  return `${label}. ${mark}${text}${rules.length === 0 ? '' : ` (${rules.join(', ')})`}`
}

// Mermaid's notes span at most two lifelines, so the outermost are used.
function placeOf({ at }: SequenceStep, all: string): string {
  if (at.length === 0) return all
  const [low, high] = [Math.min(...at), Math.max(...at)]
  return low === high ? `p${low}` : `p${low},p${high}`
}

function escape(text: string): string {
  return text.replace(/[#;<>&%$`]/g, (character) => `#${character.charCodeAt(0)};`).replace(/\s+/g, ' ')
}
