// Clients for the randomized tests. Each allocates and releases addresses through any node, most of them with one
// idempotency key per request.
import type { Allocation, Outcome } from '../../src/ledger/index.js'
import {
  allocate,
  allocationOf,
  type GatewayNode,
  release,
  type Watched,
  watch,
} from '../support/gateway-cluster.js'

/** A client's request, retried until it is answered or the client gives up. */
export type ClientRequest = {
  readonly key: string
  /** Whether a failed attempt may have taken effect, or still may. */
  mayHaveApplied: boolean
  attempts: number
  ending: 'open' | 'done' | 'refused' | 'given-up'
}

/** A requested allocation and what became of it. `allocationRequest` is the allocate request. */
export type Claim = {
  readonly hostname: string
  readonly allocationRequest: ClientRequest
  /** Once acknowledged. */
  allocation: Allocation | null
  release: ClientRequest | null
}

type Attempt = {
  readonly node: GatewayNode
  /** How often the node had started when the attempt was sent. A higher count means that it has restarted since. */
  readonly life: number
  /** `watched.ending` is the result or error; null while the attempt is pending. */
  readonly watched: Watched<Outcome>
}

export type ClientOptions = {
  readonly name: string
  /** Whether the client sends an Idempotency-Key. Without one it does not retry after an unknown outcome. */
  readonly usesIdempotencyKeys: boolean
}

export type ClientDependencies = {
  readonly networkId: number
  readonly random: () => number
  /** A node that a client can reach; undefined when all are dead. */
  readonly pick: () => GatewayNode | undefined
  /** Reports a violation, which fails the test. */
  readonly report: (finding: string) => void
  /** Every claim of every client. */
  readonly claims: Claim[]
  /** Called before a request's first attempt. */
  readonly onBegin?: (request: ClientRequest) => void
  /** Called when a request ends. `outcome` is null if it was abandoned and may have taken effect. */
  readonly onEnd?: (request: ClientRequest, claim: Claim, outcome: Outcome | null) => void
}

const GIVE_UP_RATE = 0.4
const RELEASE_RATE = 0.45
const TIMEOUTS_MS = [100, 400, 1_500, 6_000]

export class Client {
  /** When set, the client starts no new requests and abandons none. */
  isFinishing = false
  readonly #options: ClientOptions
  readonly #dependencies: ClientDependencies
  #requestCount = 0
  #claim: Claim | null = null
  #attempt: Attempt | null = null

  constructor(options: ClientOptions, dependencies: ClientDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  get isIdle(): boolean {
    return this.#claim === null && (!this.isFinishing || this.#unresolved() === undefined)
  }

  /** Polls the current attempt, and sends the next one when it has ended. */
  step(): void {
    if (this.#attempt !== null) this.#poll(this.#attempt)
    if (this.#attempt !== null) return
    if (this.#claim === null)
      if (this.isFinishing) this.#resumeUnresolved()
      else this.#begin()
    if (this.#claim !== null) this.#send(this.#claim)
  }

  get #ownClaims(): readonly Claim[] {
    const { name } = this.#options
    return this.#dependencies.claims.filter(({ hostname }) => hostname.startsWith(`${name}-`))
  }

  /** A claim abandoned with an unknown outcome, which a retry with the same key can resolve. */
  #unresolved(): Claim | undefined {
    if (!this.#options.usesIdempotencyKeys) return undefined
    return this.#ownClaims.find(({ allocationRequest, release }) => {
      const last = release ?? allocationRequest
      return last.mayHaveApplied && last.ending === 'given-up'
    })
  }

  #resumeUnresolved(): void {
    const claim = this.#unresolved()
    if (claim === undefined) return
    const request = claim.release ?? claim.allocationRequest
    request.ending = 'open'
    this.#claim = claim
  }

  #begin(): void {
    const { random, claims } = this.#dependencies
    const { name } = this.#options
    const releasable = this.#ownClaims.filter(
      ({ allocation, release }) => allocation !== null && release === null,
    )
    const toRelease =
      random() < RELEASE_RATE ? releasable[Math.floor(random() * releasable.length)] : undefined
    const key = `${name}-${++this.#requestCount}`
    const request: ClientRequest = { key, mayHaveApplied: false, attempts: 0, ending: 'open' }
    this.#dependencies.onBegin?.(request)
    if (toRelease !== undefined) {
      toRelease.release = request
      this.#claim = toRelease
    } else {
      this.#claim = { hostname: key, allocationRequest: request, allocation: null, release: null }
      claims.push(this.#claim)
    }
  }

  #send({
    hostname,
    allocationRequest: allocateRequest,
    allocation,
    release: releaseRequest,
  }: Claim): void {
    const { networkId, random, pick } = this.#dependencies
    const node = pick()
    if (node === undefined) return
    const current = releaseRequest ?? allocateRequest
    current.attempts += 1
    const command = allocation === null ? allocate(networkId, hostname) : release(allocation.id)
    const key = { scopeHash: current.key, requestHash: command.type }
    const idempotency = this.#options.usesIdempotencyKeys ? key : null
    const timeoutMs = TIMEOUTS_MS[Math.floor(random() * TIMEOUTS_MS.length)] ?? 0
    const watched = watch(node.submit(command, { idempotency, timeoutMs }))
    this.#attempt = { node, life: node.startCount, watched }
  }

  #poll({ node, life, watched: { ending } }: Attempt): void {
    const claim = this.#claim
    if (claim === null) throw new Error('an attempt belongs to a claim')
    const request = claim.release ?? claim.allocationRequest
    const hasNodeDied = !node.alive || node.startCount !== life
    if (ending === null && !hasNodeDied) return
    this.#attempt = null
    if (ending !== null && 'value' in ending) {
      request.ending = ending.value.ok ? 'done' : 'refused'
      this.#recordOutcome(claim, ending.value)
      this.#dependencies.onEnd?.(request, claim, ending.value)
      this.#claim = null
      return
    }
    if (ending === null || ending.error.outcome === 'unknown') request.mayHaveApplied = true
    const mayRetry = this.#options.usesIdempotencyKeys || !request.mayHaveApplied
    const wantsToRetry = this.isFinishing || this.#dependencies.random() > GIVE_UP_RATE
    if (mayRetry && wantsToRetry) return
    request.ending = 'given-up'
    if (request.mayHaveApplied) this.#dependencies.onEnd?.(request, claim, null)
    this.#claim = null
  }

  #recordOutcome(claim: Claim, outcome: Outcome): void {
    const { claims, report } = this.#dependencies
    const { hostname } = claim
    if (!outcome.ok) {
      const isFull = claim.release === null && outcome.refusal.code === 'no-space'
      if (!isFull) report(`${hostname} was refused with ${outcome.refusal.code}`)
      return
    }
    const allocation = allocationOf(outcome)
    if (allocation.hostname !== hostname) report(`${hostname} was answered with another's outcome`)
    if (claim.release !== null) return
    claim.allocation = allocation
    for (const other of claims)
      if (other !== claim && other.release === null && other.allocation?.first === allocation.first)
        report(`${hostname} was given the address of ${other.hostname}`)
  }
}
