/** Formats the steps and states of a recipe's model (a client algorithm such as a lock), for counterexamples. */
import type { Recipe } from '../../../../spec/recipes/recipe.js'
import type { RecipeStep, RecipeWorld } from '../../../../spec/recipes/recipe-world.js'
import type { Change, Data, Request } from '../../../../spec/recipes/request.js'
import { pathFor, type Znode } from '../../../../spec/recipes/znodes.js'
import type { ShownState } from '../../model/shown.js'

/** `/lock/{me}-lock-0000000007` as `/lock/{me}-lock-7`. */
export const short = (text: string): string => text.replaceAll(/\d{10}/g, (number) => String(Number(number)))

export const dataText = (data: Data): string => short(typeof data === 'string' ? data : JSON.stringify(data))

function changeText(change: Change): string {
  if ('create' in change) return `creates ${change.create}`
  if ('setData' in change) return `sets ${change.setData} to ${dataText(change.data)}`
  return 'delete' in change ? `deletes ${change.delete}` : `checks ${change.check}`
}

function requestText(request: Request): string {
  if (request === 'change') return 'hears that this has changed'
  if ('getData' in request) return `reads ${request.getData}`
  if ('getChildren' in request) return `lists ${request.getChildren}`
  if ('sync' in request) return 'waits until its server has caught up'
  return (Array.isArray(request) ? (request as readonly Change[]) : [request as Change])
    .map(changeText)
    .join(', ')
}

const fates = { done: '', 'answer lost': '; the answer is lost', lost: '; the request is lost' }

export function stepText(
  step: RecipeStep,
  asked: Request | null,
  { calls, writes }: Pick<Recipe<never>, 'calls' | 'writes'>,
): string {
  if (step.kind === 'expire abandoned') return 'the abandoned sessions end'
  const name = `client ${step.client + 1}`
  const behind = 'lag' in step && step.lag > 0 ? `, on a server that is ${step.lag} behind` : ''
  switch (step.kind) {
    case 'call':
      return `${name} ${calls[step.call]}`
    case 'write':
      return `${name} ${writes!.words}`
    case 'reconnect':
      return `${name} loses its connection, and connects again`
    case 'expire':
      return `${name} loses its session, and doesn't know it yet`
    case 'learn':
      return `${name} learns that its session has ended`
    case 'delete':
      return `an operator deletes the znode of ${name}, which doesn't know it yet`
    case 'exhaust':
      return `the folder's numbers run out, before ${name} creates its znode`
    case 'notice':
      return `${name} learns that its znode is deleted`
    case 'abandon':
      return `${name} abandons its session for a new one`
    case 'restart':
      return `${name}'s process starts anew, while its session lives`
    case 'change':
      return `${name} ${short(requestText(asked!))}${fates[step.fate]}`
    default:
      return `${name} ${short(requestText(asked!))}${behind}`
  }
}

export function showWorld({ clients, znodes }: RecipeWorld): ShownState {
  return {
    znodes: znodes[0]!.map(znodeText),
    ...Object.fromEntries(
      clients.map(({ value, isOver, context }, at) => [
        `client ${at + 1}`,
        {
          state: isOver ? `${value}, its session has ended` : value,
          ...Object.fromEntries(
            Object.entries((context ?? {}) as Readonly<Record<string, Data>>).map(([name, data]) => [
              name,
              data === null ? '' : dataText(data),
            ]),
          ),
        },
      ]),
    ),
  }
}

/** `/lock/client 2-lock-7`, with its data. */
function znodeText(znode: Znode): string {
  const name = znode.client === null ? 'other' : `client ${znode.client + 1}`
  // The reader -1 is no client, so every client's id appears as `{other}`.
  const path = short(pathFor(znode, -1).replace('{other}', name))
  return znode.data === null ? path : `${path} = ${dataText(znode.data)}`
}
