/**
 * SERVICE-26: finds a write that shows before it can be on disk. A crash of the process can't reveal that, because the kernel keeps the
 * data. But if every fsync takes a known time, nothing may show a write sooner. Load only delays answers, so it causes no false alarm.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { ErrorCode, openAcl, type Request } from '../../../../spec/vocabulary/index.js'
import { askWithin } from '../ask-within.js'
import type { Case, TimingCommand } from '../case.js'
import type { CaseClientsOptions } from '../case-clients.js'
import { headingOf } from '../scripted-cases.js'
import { waitUntil } from '../wait-until.js'
import { endSession } from '../suite-sessions.js'
import type { Client } from '../../../client/recording-client.js'
import { DeviationError } from './deviation.js'
import { inTime } from '../with-limit.js'

/** They overlap, because a server may wait for an fsync that began before the write arrived. */
const writes = 10
/** Timers and clocks are not exact. */
const tolerance = 0.9

const shownBy = { reply: 'its reply', notification: 'a notification', read: 'a read' } as const

/** The cases of `--fsync-delay`. @param delay how long each fsync of the servers takes at least, in milliseconds */
export function timingCases(delay: number): readonly Case[] {
  const kinds = [
    ...(['create', 'setData', 'delete', 'multi'] as const).map((op) => ({ op, witness: 'reply' }) as const),
    ...(['notification', 'read'] as const).map((witness) => ({ op: 'create', witness }) as const),
  ]
  return kinds.map(({ op, witness }) => ({
    ...headingOf({
      name: `SERVICE-26: a ${op} is on disk before ${shownBy[witness]} shows it`,
      rules: ['SERVICE-26'],
      file: 'src/conform/suite/oracle/early-answers.ts',
    }),
    steps: [
      {
        commands: [{ type: 'timing', op, witness, delay }],
        text: [`${writes} times ${op}, ${delay / 4} ms apart`],
        line: 1,
      },
    ],
  }))
}

/** Throws {@link DeviationError}. The writes bypass the spec, because the other cases check their results. */
export async function timeWrites(
  { op, witness, delay }: TimingCommand,
  { root, open, replyTimeout }: CaseClientsOptions & { readonly root: string },
): Promise<void> {
  const clients = [await open(1), await open(1)] as const
  const [writer, observer] = clients
  const ask = (client: Client, request: Request) => askWithin(client, request, replyTimeout + writes * delay)
  const write = async (request: Request): Promise<void> => {
    const { err } = await ask(writer, request)
    if (err === ErrorCode.Ok) return
    throw new DeviationError(
      'SERVICE-22',
      `fails-in-race ${request.op} ${err}`,
      `${request.op} fails with error ${err}`,
    )
  }
  const isShown = async (path: string): Promise<boolean> =>
    witness === 'read'
      ? (await ask(observer, { op: 'exists', path, watch: false })).err === ErrorCode.Ok
      : observer.heard('notification').some(({ notification }) => notification.event.path === path)
  const time = async (path: string, at: number): Promise<number> => {
    await sleep((at * delay) / 4)
    const began = performance.now()
    const timed = (work: Promise<unknown>) => work.then(() => performance.now() - began)
    const [ofReply, ofObserver] = await Promise.all([
      timed(write(requestOf(op, path))),
      witness === 'reply'
        ? undefined
        : timed(waitUntil(async () => (await isShown(path)) || undefined, delay)),
    ])
    return ofObserver ?? ofReply
  }
  try {
    await Promise.all(
      clients.map((each) =>
        inTime(
          each.greet({ timeOut: 30_000 }).catch(() => Promise.reject(unanswered())),
          replyTimeout,
          unanswered,
        ),
      ),
    )
    const paths = Array.from({ length: writes }, (_, at) => `${root}/${at}`)
    if (op === 'setData' || op === 'delete')
      await Promise.all(paths.map((path) => write(requestOf('create', path))))
    if (witness === 'notification')
      for (const path of paths) await ask(observer, { op: 'exists', path, watch: true })
    const early = (await Promise.all(paths.map(time))).filter((ms) => ms < tolerance * delay)
    if (early.length === 0) return
    throw new DeviationError(
      'SERVICE-26',
      `before-disk ${witness}`,
      `${shownBy[witness]} shows ${early.length} of ${writes} writes before an fsync can have ended, one after ${Math.round(Math.min(...early))} ms`,
      [`${delay} ms or more, as --fsync-delay states`],
      'writes are visible before they are on disk',
    )
  } finally {
    await Promise.all(clients.map((each) => endSession(each, replyTimeout)))
  }
}

const unanswered = () =>
  new DeviationError('SERVICE-10', 'unanswered connect', 'the handshake is not answered')

function requestOf(op: TimingCommand['op'], path: string): Request {
  const data = Buffer.from('data')
  const creation = { op: 'create', path, data, acl: openAcl, flags: 0 } as const
  if (op === 'create' || op === 'multi') return op === 'create' ? creation : { op, ops: [creation] }
  return op === 'setData' ? { op, path, data, version: -1 } : { op, path, version: -1 }
}
