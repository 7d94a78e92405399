/** The clients of a recipe side by side, their messages, and the service's znodes below. */
import { useEffect, useRef } from 'preact/hooks'
import type { PicturedClient, RecipePicture } from '../../../check/model/recipe-picture.js'
import { breakable, Changing } from '../explorer/state-view.js'
import { ExchangeView } from './exchange-view.js'
import { ZnodeList } from './znode-list.js'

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
  useEffect(() => {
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
