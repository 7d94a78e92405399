/** The last step of a run: its phrases, what the client notices, and the text of its rule. */
import { useEffect, useState } from 'preact/hooks'
import { inWords } from '../../../diagram/poster/phrases.js'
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
  const phrases = taken.flatMap(({ description = text, event, source }) => {
    if (description === text) return []
    return event === 'at once' ? `${inWords(source.split('.').at(-1)!)}: ${description}` : description
  })
  const effects = taken.flatMap(({ actions }) =>
    actions.flatMap((action) => runnable.effect?.(action, offer.event) ?? []),
  )
  // In a row of checks that ends the machine, the last one decides.
  const deciding = taken.at(after.snapshots[offer.to ?? 0]!.status === 'done' ? -1 : 0)
  const rule = offer.worldRule ?? deciding!.rules[0]!
  return (
    <>
      <p>
        <b>{text}</b>
      </p>
      {[...new Set([...phrases, ...effects])].map((line) => (
        <p>→ {line}</p>
      ))}
      <RuleText key={rule} id={rule} />
    </>
  )
}

function RuleText({ id }: { id: string }) {
  const [text, setText] = useState('')
  useEffect(() => {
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
