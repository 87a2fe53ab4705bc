// Retries a membership change until a node accepts it, then polls until it is complete. Survives lost responses, leader
// changes and departing nodes.

import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Api } from '../client/index.js'
import { type ApiRequest, type Client, RefusedError, UnreachableError } from '../client/index.js'
import { CommandError, exitCodes } from './errors.js'

export type MemberChange = {
  readonly request: ApiRequest
  /** Whether a node's status shows that the change was accepted. */
  readonly isAccepted: (status: Api.ClusterStatus) => boolean
  /** A short progress message, or null when done. */
  readonly progress: (status: Api.ClusterStatus) => string | null
  /** The node being removed. If that node itself reports that it was removed, the change is complete. */
  readonly removedNodeId: number | null
}

export type WaitOptions = {
  /** If false, return as soon as the change is accepted, without waiting for it to complete. */
  readonly wait: boolean
  /** null = no timeout. */
  readonly timeoutMs: number | null
  readonly onProgress: (message: string) => void
}

/** The wait timed out; an accepted change continues in the cluster. */
export class UnfinishedError extends CommandError {
  override readonly name = 'UnfinishedError'
  constructor(message: string) {
    super(message, exitCodes.unfinished)
  }
}

const POLL_MS = 500
/** Short, as the request only has to record the change; progress is polled from the status. */
const REQUEST_TIMEOUT_SECONDS = 2
/** After this long without a response, try another node. */
const RESPONSE_TIMEOUT_MS = 5_000
/** Timeouts tolerated before any server has responded: a busy one may be carrying out the change. */
const FIRST_TIMEOUTS_MAX = 4
const STATUS_REQUEST = {
  method: 'GET',
  path: '/api/v1/cluster/status',
  timeoutMs: RESPONSE_TIMEOUT_MS,
} as const

/**
 * @returns the last status that was read, if any
 * @throws RefusedError; UnreachableError when no server ever answered; UnfinishedError when the time is up
 */
export async function awaitMemberChange(
  client: Client,
  change: MemberChange,
  options: WaitOptions,
): Promise<Api.ClusterStatus | null> {
  const { timeoutMs, onProgress } = options
  const watch = new ChangeWatch(client, change, options.wait)
  const deadlineMs = timeoutMs === null ? Number.POSITIVE_INFINITY : performance.now() + timeoutMs
  for (let lastMessage = ''; ;) {
    const message = await watch.step()
    if (message === null) return watch.lastStatus
    if (message !== lastMessage) onProgress(message)
    lastMessage = message
    const leftMs = deadlineMs - performance.now()
    if (leftMs <= 0) {
      const seconds = (timeoutMs ?? 0) / 1000
      const advice = watch.isAccepted
        ? 'it continues in the background: ipam cluster status'
        : 'no node accepted it'
      throw new UnfinishedError(`not done after ${seconds} s (${message}); ${advice}`)
    }
    await sleep(Math.min(POLL_MS, leftMs))
  }
}

class ChangeWatch {
  readonly #client: Client
  readonly #change: MemberChange
  readonly #wait: boolean
  readonly #request: ApiRequest
  isAccepted = false
  lastStatus: Api.ClusterStatus | null = null
  /** An earlier request may have arrived, although its answer was lost. */
  #mayHaveArrived = false
  /** Whether any node has ever responded. Until then, an unreachable server is a fatal error, unless it is only slow. */
  #hasResponse = false
  #timeoutCount = 0
  /** Revision of the change; the status of a node that has not reached it is ignored. */
  #revision = 0

  constructor(client: Client, change: MemberChange, wait: boolean) {
    this.#client = client
    this.#change = change
    this.#wait = wait
    // Retries reuse the idempotency key, so the change is applied once and gets the same response.
    const timeouts = {
      timeoutMs: RESPONSE_TIMEOUT_MS,
      requestTimeoutSeconds: REQUEST_TIMEOUT_SECONDS,
    }
    this.#request = { ...timeouts, ...change.request, idempotencyKey: randomUUID() }
  }

  /** @returns a short progress message, or null when done */
  async step(): Promise<string | null> {
    try {
      const problem = this.isAccepted ? null : await this.#sendRequest()
      if (this.isAccepted && !this.#wait) return null
      return this.#progressOf(await this.#client.call(STATUS_REQUEST), problem)
    } catch (error) {
      const message = this.#describeOrRethrow(error)
      this.#client.rotateServer()
      return message
    }
  }

  /** @returns null if the change was accepted, otherwise the message of a transient error */
  async #sendRequest(): Promise<string | null> {
    try {
      const { revision } = await this.#client.callWithHeaders(this.#request)
      this.#hasResponse = true
      this.#markAccepted(revision)
      return null
    } catch (error) {
      if (error instanceof RefusedError && error.status < 500 && this.#mayHaveArrived) {
        // An earlier request whose answer was lost may be the reason for the refusal.
        const status = await this.#client.call(STATUS_REQUEST)
        if (!this.#change.isAccepted(status)) throw error
        this.#markAccepted(status.applied_index)
        return null
      }
      const problem = this.#describeOrRethrow(error)
      this.#mayHaveArrived = true
      return problem
    }
  }

  #progressOf(status: Api.ClusterStatus, problem: string | null): string | null {
    const { node_id, applied_index, removed } = status
    this.lastStatus = status
    this.#hasResponse = true
    if (removed && node_id === this.#change.removedNodeId) return null
    if (removed) {
      const message = `node ${node_id} was removed from the cluster and does not know about the change`
      if (!this.#client.rotateServer())
        throw new RefusedError(410, `${message}; name another --server`)
      return message
    }
    if (!this.isAccepted && this.#mayHaveArrived && this.#change.isAccepted(status))
      this.#markAccepted(applied_index)
    if (!this.isAccepted) {
      this.#client.rotateServer()
      return problem ?? 'no node has accepted it yet'
    }
    if (!this.#wait) return null
    if (applied_index >= this.#revision) return this.#change.progress(status)
    return `node ${node_id} has not heard of it yet`
  }

  #markAccepted(revision: number): void {
    this.isAccepted = true
    this.#revision = Math.max(this.#revision, revision)
  }

  /** Returns the message of a transient error, so that the caller can retry; rethrows any other error. */
  #describeOrRethrow(error: unknown): string {
    if (error instanceof RefusedError) {
      this.#hasResponse = true
      if (error.status < 500) throw error
      return error.message
    }
    if (!(error instanceof UnreachableError)) throw error
    const mayBeSlow = error.timedOut && ++this.#timeoutCount <= FIRST_TIMEOUTS_MAX
    if (!this.#hasResponse && !mayBeSlow) throw error
    return error.message
  }
}
