/** Converts a state of a recipe's model, such as a lock's, to the view model that the site draws: clients, znodes and messages. */
import {
  isAbandoned,
  type RecipeClient,
  type RecipeStep,
  type RecipeWorld,
  serve,
} from '../../../../spec/recipes/recipe-world.js'
import type { Answer, Change, Data, Request } from '../../../../spec/recipes/request.js'
import type { Znode, Znodes } from '../../../../spec/recipes/znodes.js'
import type { StepDescription } from '../../model/model.js'
import type {
  Exchange,
  ExchangedMessage,
  OlderView,
  PicturedClient,
  PicturedZnode,
  RecipePicture,
} from '../../model/recipe-picture.js'
import { dataText, short } from './recipe-words.js'

/** A step, with the request that was in flight or the write that it made. */
interface PictureStep {
  readonly before: RecipeWorld
  readonly step: RecipeStep
  readonly asked: Request | null
}

interface Machine {
  readonly id: string
  readonly requests: (client: RecipeClient<unknown>) => Request | null
}

export function pictureOf(world: RecipeWorld, { id, requests }: Machine, step?: PictureStep): RecipePicture {
  return {
    machine: id,
    clients: world.clients.map((client, at): PicturedClient => {
      const asked = requests(client)
      const { value: state, isOver, context } = client
      return {
        name: nameOf(at),
        state,
        isOver,
        asks: asked === null ? null : withNames(requestText(asked), at, world),
        variables: Object.fromEntries(
          Object.entries((context ?? {}) as Readonly<Record<string, Data>>).map(([name, data]) => [
            name,
            isNothing(data) ? '' : withNames(dataText(data), at, world),
          ]),
        ),
      }
    }),
    znodes: znodesOf(world),
    exchange: step === undefined ? null : exchangeOf(step),
  }
}

const isNothing = (data: Data): boolean => data === null || (Array.isArray(data) && data.length === 0)

const nameOf = (client: number): string => `client ${client + 1}`

/** A readable name for the unique id that a client puts into its znodes' names. */
const idOf = ({ client, isFormer }: Pick<Znode, 'client' | 'isFormer'>): string =>
  client === null ? 'other' : `${isFormer ? 'former ' : ''}${nameOf(client)}`

/**
 * Replaces the model's placeholders for client ids: `/lock/{me}-lock-0000000007` becomes `/lock/client 1-lock-7`. `{me}` is the
 * client `reader`, `{before}` its earlier session, and `{other}` another client.
 */
export function withNames(text: string, reader: number, { znodes }: RecipeWorld): string {
  const isAnothers = (end: string) => (znode: Znode) =>
    znode.client !== null && znode.client !== reader && short(znode.path).endsWith(`{me}${end}`)
  return short(text)
    .replaceAll('{me}', idOf({ client: reader, isFormer: false }))
    .replaceAll('{before}', idOf({ client: reader, isFormer: true }))
    .replaceAll(/\{other\}([^\s",\]]*)/g, (_, end: string) => {
      const owned = znodes.flat().find(isAnothers(end))
      return `${owned === undefined ? 'other' : idOf(owned)}${end}`
    })
}

const pathOf = (znode: Znode): string => short(znode.path.replace('{me}', idOf(znode)))

const shownData = ({ data }: Znode): string => (data === null ? '' : dataText(data))

function ownerOf(znode: Znode): string | null {
  if (!znode.isEphemeral) return null
  if (!isAbandoned(znode)) return nameOf(znode.client!)
  return znode.client === null ? 'an abandoned session' : `an earlier session of ${nameOf(znode.client)}`
}

/** The current znodes, then deleted ones that stale reads still return. A client can read the first `lag` of `earlier`. */
function znodesOf({ clients, znodes: [now = [], ...earlier] }: RecipeWorld): readonly PicturedZnode[] {
  const isSame = (one: Znode) => (other: Znode) => one.created === other.created && one.path === other.path
  const all = [...now]
  for (const znode of earlier.flat()) if (!all.some(isSame(znode))) all.push(znode)
  return all
    .map((znode) => {
      const isGone = !now.includes(znode)
      const dataIn = (znodes: Znodes): string | null => {
        const found = znodes.find(isSame(znode))
        return found === undefined ? null : shownData(found)
      }
      const older = [...new Set(earlier.map(dataIn))]
        .filter((data) => data !== dataIn(now))
        .map((data): OlderView => {
          const isSeenBy = ({ isOver, lag }: RecipeClient<unknown>): boolean =>
            !isOver && earlier.slice(0, lag).some((each) => dataIn(each) === data)
          return { data, clients: clients.flatMap((client, at) => (isSeenBy(client) ? [nameOf(at)] : [])) }
        })
        .filter((view) => view.clients.length > 0)
      return { path: pathOf(znode), data: shownData(znode), owner: ownerOf(znode), isGone, older }
    })
    // Drop deleted znodes that no client can read any more.
    .filter(({ isGone, older }) => !isGone || older.length > 0)
}

function changeText(change: Change): string {
  if ('create' in change) return `create ${change.create}`
  if ('setData' in change) return `set ${change.setData} = ${dataText(change.data)}`
  return 'delete' in change ? `delete ${change.delete}` : `check ${change.check}`
}

function requestText(request: Request): string {
  if (request === 'change') return 'wait for a change'
  if ('getData' in request) return `get ${request.getData}`
  if ('getChildren' in request) return `list ${request.getChildren}`
  if ('sync' in request) return `sync ${request.sync}`
  const changes = Array.isArray(request) ? (request as readonly Change[]) : [request as Change]
  return changes.map(changeText).join(', ')
}

function answerText(answer: Answer): string {
  switch (answer.type) {
    case 'REFUSED':
      return answer.code
    case 'ZNODE':
      return answer.znode === null ? 'no such znode' : `it exists${dataAfter(answer.znode.data)}`
    case 'CHILDREN':
      return answer.children.length === 0 ? 'none' : answer.children.join(', ')
    case 'CHANGED':
      return 'it has changed'
    case 'DELETED':
      return 'your znode is deleted'
    case 'ENDED':
      return 'the session has ended'
    default:
      return 'done'
  }
}

const dataAfter = (data: Data): string => (data === null ? '' : `: ${dataText(data)}`)

function exchangeOf({ before, step, asked }: PictureStep): Exchange | null {
  if (step.kind === 'call' || step.kind === 'expire abandoned') return null
  const { client } = step
  const said = (text: string, isLost = false): ExchangedMessage => ({
    text: withNames(text, client, before),
    isLost,
  })
  const only = (answer: ExchangedMessage): Exchange => ({ client, request: null, answer })
  const { world, answer } = serve(before, step, asked)
  switch (step.kind) {
    case 'expire':
      return only(said('the session has ended', true))
    case 'delete':
    case 'exhaust':
      return null
    case 'abandon':
    case 'restart':
      return { client, request: said('a new session'), answer: said('done') }
    case 'reconnect':
      return { client, request: said('a new connection'), answer: said('done') }
    case 'learn':
    case 'notice':
    case 'notify':
      return only(said(answerText(answer!)))
    case 'write':
      return {
        client,
        request: said(requestText(asked!)),
        answer: said(world === before ? 'refused' : 'done'),
      }
    case 'change': {
      const request = said(requestText(asked!), step.fate === 'lost')
      if (step.fate === 'lost') return { client, request, answer: null }
      const isLost = step.fate === 'answer lost'
      return { client, request, answer: said(isLost ? 'the answer' : answerText(answer!), isLost) }
    }
    case 'read':
      return { client, request: said(requestText(asked!)), answer: said(answerText(answer!)) }
  }
}

/** The cause of a step. A server that is behind is no fault (SERVICE-25). */
export function byWhom(step: RecipeStep): NonNullable<StepDescription['by']> {
  switch (step.kind) {
    case 'call':
    case 'write':
      return 'client'
    case 'change':
      return step.fate === 'done' ? 'client' : 'fault'
    case 'read':
      return step.lag === 0 ? 'client' : 'service'
    case 'notify':
    case 'notice':
    case 'learn':
    case 'expire abandoned':
      return 'service'
    default:
      return 'fault'
  }
}
