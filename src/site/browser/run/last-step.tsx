/** The panel of `run-page.tsx` that explains the last transition: its description, its effect on the client, and the text of its rules. */
import { useLayoutEffect, useState } from 'preact/hooks'
import { describeStep } from '../../run/describe-step.js'
import type { Move } from '../../run/moves.js'
import type { RunnablePoster } from '../../run/runnable.js'
import { pageOfRule, RuleLinks } from '../explorer/rule-links.js'

export function LastStep({
  runnable,
  move,
  isGoal,
}: {
  runnable: RunnablePoster
  move: Move
  isGoal: boolean
}) {
  const { title, lines, rules } = describeStep(runnable, move)
  return (
    <>
      <p class="effect">
        {isGoal && <b class="goal-reached">✓ Goal reached</b>} <b>{title}</b>
        {lines.map((line) => ` → ${line}`)}
      </p>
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
