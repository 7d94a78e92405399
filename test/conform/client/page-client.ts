/** An adapter for the client of `docs/writing-a-client.md`, which is `docs/examples/client.mjs`. */
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { ErrorCode, EventType, OpCode, type Result } from '../../../spec/vocabulary/index.js'
import { nameOf } from '../../../src/compare/traces/format-event.js'
import type { Call } from '../../../src/conform/client/calls.js'
import { JuteReader, readResult } from '../../../src/core/wire/index.js'

/** Replaces a chunk of the client's source. */
export type Edit = readonly [right: string, wrong: string]

export interface PageEvent {
  readonly state?: string
  readonly event?: { readonly type: number; readonly path: string }
}

export interface PageReply {
  readonly err: number
  readonly zxid: bigint
  readonly body: Buffer
}

export interface PageClient {
  readonly state: string
  readonly sessionId: bigint
  readonly lastZxidSeen: bigint
  request(type: number, record: Buffer, watch?: string): Promise<PageReply>
  exists(path: string, isWatching?: boolean): Promise<PageReply>
  getData(path: string, isWatching?: boolean): Promise<PageReply>
  addWatch(path: string, mode: number): Promise<PageReply>
  auth(scheme: string, credentials: string): void
  close(): Promise<void>
  drop(): void
}

interface Page {
  readonly Client: new (
    servers: readonly { host: string; port: number }[],
    options?: { timeout?: number; told?: (told: PageEvent) => void },
  ) => PageClient
  readonly op: Readonly<Record<'create' | 'setData', number>>
  readonly int: (value: number) => Buffer
  readonly bool: (value: boolean) => Buffer
  readonly buffer: (value: string | null) => Buffer
}

/** Throws if the source lacks a chunk: an edit that changes nothing would pass for a conformant client. */
export function loadPageClient(edits: readonly Edit[] = []): Promise<Page> {
  let source = readFileSync(new URL('../../../../docs/examples/client.mjs', import.meta.url), 'utf8')
  for (const [right, wrong] of edits) {
    if (!source.includes(right)) throw new Error(`the page's client has no ${right}`)
    source = source.replace(right, wrong)
  }
  return import(`data:text/javascript,${encodeURIComponent(source)}`) as Promise<Page>
}

const tell = (line: object): void => console.log(JSON.stringify(line))

const states: Readonly<Record<string, string>> = {
  connected: 'SyncConnected',
  connecting: 'Disconnected',
  expired: 'Expired',
  'auth failed': 'AuthFailed',
  closed: 'Closed',
}
const errors: Readonly<Record<string, number>> = {
  'connection loss': ErrorCode.ConnectionLoss,
  'auth failed': ErrorCode.AuthFailed,
  expired: ErrorCode.SessionExpired,
}

export async function drivePageClient(edits?: readonly Edit[]): Promise<void> {
  const { Client, int, bool, buffer } = await loadPageClient(edits)
  const servers = process.argv[2]!.split(',').map((each) => ({
    host: each.split(':')[0]!,
    port: Number(each.split(':')[1]),
  }))
  const told = ({ state, event }: PageEvent): void =>
    tell(event ? { event: nameOf(EventType, event.type), path: event.path } : { state: states[state!] })
  const client = new Client(servers, { timeout: 4000, told })
  client.auth('digest', 'ann:secret')
  const send = (op: keyof typeof OpCode, ...fields: Buffer[]) =>
    client.request(OpCode[op], Buffer.concat(fields))
  const openAcl = [int(1), int(31), buffer('world'), buffer('anyone')]
  const start = (call: Call): Promise<PageReply | void> => {
    if (call.op === 'create')
      return send('create', buffer(call.path), buffer(call.data), ...openAcl, int(Number(call.ephemeral)))
    if (call.op === 'delete') return send('delete', buffer(call.path), int(-1))
    if (call.op === 'setData') return send('setData', buffer(call.path), buffer(call.data), int(-1))
    if (call.op === 'exists' || call.op === 'getData') return client[call.op](call.path, call.watch)
    if (call.op === 'getChildren')
      return client.request(
        OpCode.getChildren,
        Buffer.concat([buffer(call.path), bool(call.watch)]),
        call.watch ? call.path : undefined,
      )
    if (call.op === 'addWatch') return client.addWatch(call.path, Number(call.recursive))
    return call.op === 'close' ? client.close() : Promise.reject(new Error('unsupported'))
  }
  for await (const line of createInterface({ input: process.stdin })) {
    const call = JSON.parse(line) as Call & { readonly id: number }
    void start(call).then(
      (reply) => tell({ id: call.id, ...(reply ? outcomeOf(call.op as 'exists', reply) : { result: null }) }),
      ({ message }: Error) => tell({ id: call.id, error: errors[message] ?? message }),
    )
  }
}

function outcomeOf(op: Result['op'], { err, body }: PageReply): object {
  if (op === 'exists' && (err === ErrorCode.Ok || err === ErrorCode.NoNode))
    return { result: err === ErrorCode.Ok }
  if (err !== ErrorCode.Ok) return { error: err }
  const result = readResult(op, new JuteReader(body))
  if ('data' in result) return { result: result.data && Buffer.from(result.data).toString() }
  return { result: 'children' in result ? result.children : 'path' in result ? result.path : null }
}
