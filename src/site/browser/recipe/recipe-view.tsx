/** The clients of a recipe side by side, their messages, and the service's znodes below. */
import { useLayoutEffect, useRef } from 'preact/hooks'
import type {
  PicturedClient,
  RecipePicture,
  Exchange,
  ExchangedMessage,
  OlderView,
  PicturedZnode,
} from '../../../check/model/recipe-picture.js'
import { breakable, Changing } from '../explorer/state-view.js'

interface RecipeProps {
  readonly picture: RecipePicture
  /** The picture before the last step, whose changes are marked. */
  readonly before?: RecipePicture | undefined
  /** The client that took the last step. */
  readonly actor: number | null
  /** The number of the last step. Its messages are animated again, even if they equal the previous ones. */
  readonly step: number
}

export function RecipeView({ picture, before = picture, actor, step }: RecipeProps) {
  const { clients, znodes, exchange } = picture
  // On a narrow screen, scrolls to the client that took the step.
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const [outer, inner] = [box.current!, box.current!.querySelector('.is-actor')].map((each) =>
      each?.getBoundingClientRect(),
    )
    if (inner && (inner.left < outer!.left || inner.right > outer!.right))
      box.current!.scrollLeft += inner.left - outer!.left
  }, [actor, step])
  return (
    <div class="recipe" ref={box} tabIndex={0} role="group" aria-label="Clients and the service">
      <div class="recipe-clients" style={{ '--clients': clients.length }}>
        {clients.map((client, at) => (
          <Client key={client.name} client={client} before={before.clients[at]!} isActor={at === actor} />
        ))}
        {clients.map(({ name, isOver }, at) => (
          <ExchangeView
            key={`${name} ${exchange?.client === at ? step : ''}`}
            name={name}
            isOver={isOver}
            exchange={exchange?.client === at ? exchange : null}
          />
        ))}
        <ZnodeList znodes={znodes} before={before.znodes} />
      </div>
    </div>
  )
}

/** `acquiring.looking` in words. */
const inWords = (state: string): string => state.replaceAll('.', ': ')

interface ClientProps {
  readonly client: PicturedClient
  readonly before: PicturedClient
  readonly isActor: boolean
}

function Client({ client: { name, state, isOver, asks, variables }, before, isActor }: ClientProps) {
  return (
    <section
      class={`recipe-client${isActor ? ' is-actor' : ''}${isOver ? ' is-over' : ''}`}
      aria-label={name}
    >
      <h3>{name}</h3>
      <p class="place">
        <Changing text={inWords(state)} before={inWords(before.state)} />
      </p>
      {isOver && <p class="over">Its session has ended, and it doesn’t know.</p>}
      <dl>
        <dt>asks</dt>
        <dd>{breakable(asks ?? '–')}</dd>
        {Object.entries(variables).map(([variable, value]) => (
          <>
            <dt>{variable}</dt>
            <dd>
              <Changing text={value || '–'} before={before.variables[variable] || '–'} />
            </dd>
          </>
        ))}
      </dl>
    </section>
  )
}

interface ExchangeProps {
  readonly name: string
  readonly isOver: boolean
  /** The exchange of the last step; null if it sent nothing here. */
  readonly exchange: Exchange | null
}

/** The connection between a client and the service: the step's request down, and its answer up. Lost ones end half way. */
function ExchangeView({ name, isOver, exchange }: ExchangeProps) {
  if (exchange === null)
    return <div class={`exchange is-idle${isOver ? ' is-cut' : ''}`}>{isOver && <span>no session</span>}</div>
  const { request, answer } = exchange
  return (
    <div class="exchange" role="group" aria-label={`${name} and the service`}>
      {request !== null && <Message kind="request" message={request} />}
      {answer !== null && <Message kind="answer" message={answer} />}
    </div>
  )
}

interface MessageProps {
  readonly kind: 'request' | 'answer'
  readonly message: ExchangedMessage
}

const Message = ({ kind, message: { text, isLost } }: MessageProps) => (
  <p class={`${kind}${isLost ? ' is-lost' : ''}`}>
    <i aria-hidden="true" />
    <span>
      <span class="unseen">{kind}: </span>
      {isLost && <b>lost: </b>}
      {text}
    </span>
  </p>
)

interface ZnodesProps {
  readonly znodes: readonly PicturedZnode[]
  readonly before: readonly PicturedZnode[]
}

/** The service's znodes, with their owners, and older values that clients of a lagging server may see. */
const ZnodeList = ({ znodes, before }: ZnodesProps) => (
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
