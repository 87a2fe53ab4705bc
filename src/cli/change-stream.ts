// Follows the cluster's changes live, with no gaps or duplicates across reconnects.
import { setTimeout as sleep } from 'node:timers/promises'
import { type Client, RefusedError, type Stream, UnreachableError } from '../client/index.js'
import { escapeControls } from '../lib/index.js'
import type { WatchEvent } from './api.js'

/** The server's reason for ending the stream. */
type WatchEnd = { readonly error: string; readonly reason: string }

type ServerEvent = {
  readonly id: string | null
  readonly type: string
  readonly data: string
}

const RECONNECT_MS = 1000
/** Servers send a heartbeat every few seconds, so a connection idle for this long is dead. */
const IDLE_TIMEOUT_MS = 60_000
/** The reasons for ending a stream that concern only the node that gave them. */
const NODE_FAULTS: ReadonlySet<string> = new Set(['history-damaged', 'internal'])
/** More than one try even with a single server, which may be a load balancer. */
const NODE_FAULTS_MAX = 5

/** Streams every change from a given position. */
export class ChangeStream {
  readonly #client: Client
  readonly #onEvent: (event: WatchEvent) => Promise<void>
  /** Where the next connection resumes: `from` a revision, or `after` an event id. Empty means from now on. */
  #position: { readonly from?: number; readonly after?: string }
  #wasConnected = false
  /** Streams ended by a node's fault since the last change arrived. */
  #nodeFaults = 0

  constructor(
    client: Client,
    from: number | undefined,
    onEvent: (event: WatchEvent) => Promise<void>,
  ) {
    this.#client = client
    this.#onEvent = onEvent
    this.#position = from === undefined ? {} : { from }
  }

  /** Runs forever. @param onDisconnect called before each reconnect @throws RefusedError if retrying is pointless */
  async follow(onDisconnect: () => void): Promise<never> {
    for (;;) {
      await this.#readStream()
      onDisconnect()
      this.#client.rotateServer()
      await sleep(RECONNECT_MS)
    }
  }

  async #readStream(): Promise<void> {
    const idleAbort = new AbortController()
    const timer = setTimeout(() => idleAbort.abort(), IDLE_TIMEOUT_MS)
    try {
      const request = { method: 'GET', path: '/api/v1/watch', query: this.#position } as const
      const stream = await this.#client.open(request, idleAbort.signal)
      this.#onConnected(stream)
      for await (const event of eventsOf(stream, () => timer.refresh()))
        await this.#handleEvent(event)
    } catch (error) {
      const canRetry = error instanceof UnreachableError || isTransient(error)
      if (!this.#wasConnected || !canRetry || this.#nodeFaults >= NODE_FAULTS_MAX) throw error
    } finally {
      clearTimeout(timer)
    }
  }

  /** Records the starting revision, so that a disconnect before the first event loses no changes. */
  #onConnected(stream: Stream): void {
    this.#wasConnected = true
    const revision = stream.header('ipam-revision')
    if (Object.keys(this.#position).length === 0 && revision !== null)
      this.#position = { from: Number(revision) + 1 }
  }

  async #handleEvent({ id, type, data }: ServerEvent): Promise<void> {
    if (id !== null) this.#position = { after: id }
    if (data === '') return
    if (type === 'end') return this.#handleEnd(JSON.parse(data) as WatchEnd)
    this.#nodeFaults = 0
    return this.#onEvent(JSON.parse(data) as WatchEvent)
  }

  /** @throws RefusedError, unless the node is only shutting down; 503 if another node may do better */
  #handleEnd({ error, reason }: WatchEnd): void {
    if (reason === 'closing') return
    if (!NODE_FAULTS.has(reason)) throw new RefusedError(410, escapeControls(error))
    this.#nodeFaults += 1
    throw new RefusedError(503, escapeControls(error))
  }
}

function isTransient(error: unknown): boolean {
  return error instanceof RefusedError && error.status >= 500
}

/** Parses server-sent events (WHATWG HTML, 9.2). @param onData called for every chunk, including heartbeats */
async function* eventsOf({ body }: Stream, onData: () => void): AsyncIterable<ServerEvent> {
  const decoder = new TextDecoder()
  let text = ''
  for await (const chunk of body) {
    onData()
    text += decoder.decode(chunk, { stream: true })
    const blocks = text.split('\n\n')
    text = blocks.pop() ?? ''
    for (const block of blocks) yield eventOf(block.split('\n'))
  }
}

function eventOf(lines: readonly string[]): ServerEvent {
  const valuesOf = (field: string) =>
    lines
      .filter(line => line.startsWith(`${field}:`))
      .map(line => line.slice(field.length + 1).replace(/^ /, ''))
  const [id = null] = valuesOf('id')
  return { id, type: valuesOf('event')[0] ?? 'message', data: valuesOf('data').join('\n') }
}
