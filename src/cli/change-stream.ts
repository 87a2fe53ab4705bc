// Follows the cluster's changes live, with no gaps or duplicates across reconnects.

import { setTimeout as sleep } from 'node:timers/promises'
import type { Api } from '../client/index.js'
import { type Client, RefusedError, type Stream, UnreachableError } from '../client/index.js'
import { escapeControls } from '../lib/index.js'
import { CommandError, exitCodes } from './errors.js'

/** `from` a revision, or `after` an event id. Empty means from now on. */
type Position = { readonly from?: number | undefined; readonly after?: string | undefined }

export type StreamOptions = Position & {
  /** Whether to include security events. */
  readonly security?: boolean | undefined
  /** Called with a new event id once all events up to it have been handled. */
  readonly onProgress?: ((id: string) => Promise<void>) | undefined
}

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
  readonly #onEvent: (event: Api.WatchEvent) => Promise<void>
  readonly #options: StreamOptions
  /** Where the next connection resumes. */
  #position: Position
  #wasConnected = false
  /** Streams ended by a node's fault since the last change arrived. */
  #nodeFaults = 0

  constructor(
    client: Client,
    options: StreamOptions,
    onEvent: (event: Api.WatchEvent) => Promise<void>,
  ) {
    this.#client = client
    this.#onEvent = onEvent
    this.#options = options
    const { from, after } = options
    this.#position = after === undefined ? { from } : { after }
  }

  /** Runs forever. @param onDisconnect called before each reconnect @throws RefusedError, UnreachableError, CommandError if retrying is pointless */
  async follow(onDisconnect: () => void): Promise<never> {
    for (;;) {
      await this.#readStream()
      this.#client.rotateServer()
      onDisconnect()
      await sleep(RECONNECT_MS)
    }
  }

  /** Returns when the stream must be opened again. */
  async #readStream(): Promise<void> {
    const idleAbort = new AbortController()
    const timer = setTimeout(() => idleAbort.abort(), IDLE_TIMEOUT_MS)
    try {
      const query = { ...this.#position, security: this.#options.security }
      const request = { method: 'GET', path: '/api/v1/watch', query } as const
      const stream = await this.#client.open(request, idleAbort.signal)
      this.#onConnected(stream)
      for await (const events of eventsOf(stream)) {
        timer.refresh()
        await this.#handleEvents(events)
      }
    } catch (error) {
      const canRetry = error instanceof UnreachableError || isTransient(error)
      if (!this.#wasConnected || !canRetry || this.#nodeFaults >= NODE_FAULTS_MAX) throw error
    } finally {
      clearTimeout(timer)
      idleAbort.abort()
    }
  }

  /** Records the starting revision, so that a disconnect before the first event loses no changes. */
  #onConnected(stream: Stream): void {
    const revision = stream.header('ipam-revision')
    if (revision !== null) this.#refuseUnknownPosition(Number(revision))
    if (!this.#wasConnected && revision !== null) {
      const { from = Number(revision) + 1, after } = this.#position
      if (after === undefined) this.#position = { from }
    }
    this.#wasConnected = true
  }

  /** The stream would wait for a position that the cluster has not reached, and skip every change until then. */
  #refuseUnknownPosition(revision: number): void {
    const { after } = this.#position
    // A revision in the future is waited for on purpose.
    const reached = Math.max(revision, (this.#options.from ?? 0) - 1)
    if (after === undefined || Number.parseInt(after, 10) <= reached) return
    throw new CommandError(
      `cannot resume after ${after}, because the cluster is only at revision ${revision}. If it was replaced, or restored again, delete any cursor file and start the command again`,
      exitCodes.refused,
    )
  }

  async #handleEvents(events: readonly ServerEvent[]): Promise<void> {
    const previousId = this.#position.after
    const end = events.find(({ type }) => type === 'end')
    for (const event of events) if (event !== end) await this.#handleEvent(event)
    const { after } = this.#position
    if (after !== undefined && after !== previousId) await this.#options.onProgress?.(after)
    if (end !== undefined) this.#handleEnd(JSON.parse(end.data) as WatchEnd)
  }

  async #handleEvent({ id, data }: ServerEvent): Promise<void> {
    if (id !== null) this.#position = { after: id }
    if (data === '') return
    this.#nodeFaults = 0
    return this.#onEvent(JSON.parse(data) as Api.WatchEvent)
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

/** Parses server-sent events (WHATWG HTML, 9.2). Yields the events that each chunk completes, which may be none. */
async function* eventsOf({ body }: Stream): AsyncIterable<readonly ServerEvent[]> {
  const decoder = new TextDecoder()
  let text = ''
  for await (const chunk of body) {
    text += decoder.decode(chunk, { stream: true })
    const blocks = text.split('\n\n')
    text = blocks.pop() ?? ''
    yield blocks.map(block => eventOf(block.split('\n')))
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
