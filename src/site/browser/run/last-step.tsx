/** The last step of a run: its phrases, what the client notices, and the text of its rules. */
import { useLayoutEffect, useState } from 'preact/hooks'
import type { Move } from '../../run/moves.js'
import type { Runnable } from '../../run/runnable.js'
import { pageOfRule, RuleLinks } from '../explorer/rule-links.js'

export function LastStep({
  runnable,
  move: { text, offer, taken, after },
}: {
  runnable: Runnable
  move: Move
}) {
  const machine = runnable.machines[offer.to ?? 0]!
  const phrases = taken.flatMap(({ description = text, source }) => {
    if (text.startsWith(description)) return []
    // A phrase such as “no” needs the question of its state.
    const question = source === '' ? '' : machine.getStateNodeById(`#${machine.id}.${source}`).description
    return question?.endsWith('?') === true ? `${question} ${description}` : description
  })
  const effects = taken.flatMap(({ actions }) =>
    actions.flatMap((action) => runnable.effect?.(action, offer.event) ?? []),
  )
  // In a row of checks that ends the machine, the last one decides.
  const deciding = taken.at(after.snapshots[offer.to ?? 0]!.status === 'done' ? -1 : 0)
  const rules = offer.worldRule === undefined ? deciding!.rules : [offer.worldRule]
  return (
    <>
      <p>
        <b>{runnable.machines.length > 1 ? `${machine.id}: ${text}` : text}</b>
      </p>
      {[...new Set([...phrases, ...effects])].map((line) => (
        <p>→ {line}</p>
      ))}
      {rules.map((rule) => (
        <RuleText key={rule} id={rule} />
      ))}
    </>
  )
}

function RuleText({ id }: { id: string }) {
  const [text, setText] = useState('')
  useLayoutEffect(() => {
    loadRule(id).then(setText, () => setText('Its text can’t be loaded.'))
  }, [])
  return (
    <p class="rule-text">
      <RuleLinks rules={[id]} /> {text}
    </p>
  )
}

const pages = new Map<string, Document>()

/** A rule's first paragraph, from its page. */
async function loadRule(id: string): Promise<string> {
  const name = pageOfRule(id)
  const page =
    pages.get(name) ?? new DOMParser().parseFromString(await (await fetch(name)).text(), 'text/html')
  pages.set(name, page)
  return page.querySelector(`#${id} p`)?.textContent ?? ''
}
