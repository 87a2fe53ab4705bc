// One client request, retried on random nodes with the same idempotency key until it is answered.
import type { Command, Outcome } from '../../../src/ledger/index.js'
import { type GatewayNode, type Watched, watch } from '../../support/gateway-cluster.js'
import type { Caller } from './callers.js'

/** What a RetriedRequest needs from the simulation. */
export type RequestDependencies = {
  readonly random: () => number
  /** A node that can be reached; undefined when all are dead. */
  readonly pick: () => GatewayNode | undefined
}

export type ClientRequest = {
  readonly command: Command
  /** Who sends the command; absent for an anonymous client. */
  readonly asker?: Caller
}

type Attempt = {
  readonly node: GatewayNode
  /** The node's start count when the attempt was sent, to detect a restart. */
  readonly life: number
  /** The response, for polling: `ending` is null until it arrives. */
  readonly watched: Watched<Outcome>
}

const TIMEOUTS_MS = [100, 400, 1_500, 6_000]

export class RetriedRequest {
  /** Whether a failed attempt may have taken effect, or still may. */
  mayHaveApplied = false
  readonly #dependencies: RequestDependencies
  #attempt: Attempt | null = null

  /**
   * @param wish the request to send
   * @param key the idempotency key; if null, retrying after an unknown outcome is unsafe
   */
  constructor(
    readonly wish: ClientRequest,
    readonly key: string | null,
    dependencies: RequestDependencies,
  ) {
    this.#dependencies = dependencies
  }

  /** Sends an attempt, or polls the current one. @returns null while pending; after 'failed', the next call retries */
  step(): Outcome | 'failed' | null {
    if (this.#attempt === null) {
      this.#send()
      return null
    }
    const { node, life, watched } = this.#attempt
    const hasNodeDied = !node.alive || node.startCount !== life
    if (watched.ending === null && !hasNodeDied) return null
    this.#attempt = null
    if (watched.ending !== null && 'value' in watched.ending) return watched.ending.value
    if (watched.ending === null || watched.ending.error.outcome === 'unknown')
      this.mayHaveApplied = true
    return 'failed'
  }

  #send(): void {
    const { random, pick } = this.#dependencies
    const node = pick()
    if (node === undefined) return
    const { key } = this
    const { command, asker } = this.wish
    const idempotency = key === null ? null : { scopeHash: key, requestHash: command.type }
    const timeoutMs = TIMEOUTS_MS[Math.floor(random() * TIMEOUTS_MS.length)] ?? 0
    const watched = watch(node.submit(command, { ...asker, idempotency, timeoutMs }))
    this.#attempt = { node, life: node.startCount, watched }
  }
}
