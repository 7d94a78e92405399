/** The service's znodes, with their owners, and older values that clients of a lagging server may see. */
import type { OlderView, PicturedZnode } from '../../../check/model/recipe-picture.js'
import { Changing } from '../explorer/state-view.js'

interface ZnodesProps {
  readonly znodes: readonly PicturedZnode[]
  readonly before: readonly PicturedZnode[]
}

export const ZnodeList = ({ znodes, before }: ZnodesProps) => (
  <section class="znodes" aria-label="The service">
    <h3>The service</h3>
    {znodes.length === 0 && <p>It has no znodes.</p>}
    <ul>
      {znodes.map((znode, at) => {
        const { path, data, owner, isGone, older } = znode
        const was = before.find((each) => each.path === path)
        return (
          <li class={isGone ? 'is-gone' : undefined} key={at}>
            <span class="znode-path">
              <Changing text={path} before={was?.path} />
            </span>
            {data !== '' && (
              <>
                {' = '}
                <Changing text={data} before={was?.data} />
              </>
            )}
            {owner !== null && <span class="owner"> of {owner}</span>}
            {isGone && <b>, deleted</b>}
            {older.map((view) => (
              <p class="older" key={String(view.data)}>
                {olderText(view, isGone)}
              </p>
            ))}
          </li>
        )
      })}
    </ul>
  </section>
)

const list = new Intl.ListFormat('en-GB')

function olderText({ clients, data }: OlderView, isGone: boolean): string {
  const who = list.format(clients)
  if (data === null) return `${who} may not see it yet`
  return `${who} may still see ${isGone || data === '' ? 'it' : data}`
}
