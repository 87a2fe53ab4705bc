// A general-purpose simulated client ("roamer") that sends every kind of command: addresses, ranges, blocks, leases,
// bulk commands, nested networks, deletes, and those of /api (office.ts) and /ipam (ipam.ts). To "draw" a command is to
// generate it at random. The client uses idempotency keys and retries through any node. The world's observer checks its
// answers against a reference model.
import { isDeepStrictEqual } from 'node:util'
import {
  type Allocation,
  type Command,
  type CreateAllocationCommand,
  EXPIRY_WARNING_MS,
  formatAddress,
  type Network,
  type Outcome,
} from '../../../src/ledger/index.js'
import type { World } from '../world/world.js'
import { randomCaller } from './callers.js'
import { IpamRequestGenerator } from './ipam.js'
import { OfficeRequestGenerator } from './office.js'
import { type ClientRequest, RetriedRequest } from './retried-request.js'

import { WalkRequestGenerator } from './walk.js'

type Place = CreateAllocationCommand['place']

const GIVE_UP_RATE = 0.2
const RESEND_RATE = 0.15
/** The fraction of requests without an idempotency key. They are not retried after an unknown outcome. */
const KEYLESS_RATE = 0.2
const OFFICE_RATE = 0.2
const IPAM_RATE = 0.25
const TTL_MS_MAX = 3_000
/** A lease that triggers an "expires soon" alert within seconds. */
const LONG_LEASE_MS = EXPIRY_WARNING_MS + 1_000

export class Roamer {
  /** When set, the client starts no new requests and abandons none. */
  isFinishing = false
  readonly counts = { answered: 0, refused: 0, 'signed out': 0, 'asked again': 0, 'given up': 0 }
  readonly #name: string
  readonly #world: World
  readonly #office: OfficeRequestGenerator
  readonly #ipam: IpamRequestGenerator
  readonly #walk: WalkRequestGenerator | null
  #requestCount = 0
  #current: RetriedRequest | null = null
  /** The first outcome, while a request that was already answered is being sent again. */
  #firstOutcome: Outcome | null = null
  /** The keys of abandoned requests that definitely did not take effect. */
  readonly #neverHappened: string[] = []

  constructor(name: string, world: World) {
    this.#name = name
    this.#world = world
    this.#office = new OfficeRequestGenerator(world)
    this.#ipam = new IpamRequestGenerator(world)
    this.#walk = world.plan.isWalk ? new WalkRequestGenerator(world) : null
  }

  get isIdle(): boolean {
    return this.#current === null
  }

  step(): void {
    if (this.#current === null && !this.isFinishing) this.#begin()
    const result = this.#current?.step() ?? null
    if (this.#current === null || result === null) return
    if (result === 'failed') this.#failed(this.#current)
    else this.#answered(this.#current, result)
  }

  /** @returns the requests that were applied although the client was told they had failed */
  findings(): readonly string[] {
    const { appliedIdempotencyKeys } = this.#world.observer.ledger
    return this.#neverHappened
      .filter(key => appliedIdempotencyKeys.has(key))
      .map(key => `${key} was reported as not applied, but is in the log`)
  }

  #begin(): void {
    const { random } = this.#world
    const key = `${this.#name}-${++this.#requestCount}`
    const request = this.#drawAny(key)
    this.#firstOutcome = null
    if (request !== null) this.#send(request, random() < KEYLESS_RATE ? null : key)
  }

  #send(request: ClientRequest, key: string | null): void {
    // `pickNode` picks a random running node to send to.
    const { random, pickNode } = this.#world
    this.#current = new RetriedRequest(request, key, { random, pick: pickNode })
  }

  #failed(request: RetriedRequest): void {
    const mayRetry = request.key !== null || !request.mayHaveApplied
    if (mayRetry && (this.isFinishing || this.#world.random() > GIVE_UP_RATE)) return
    this.counts['given up'] += 1
    if (!request.mayHaveApplied && request.key !== null && this.#firstOutcome === null)
      this.#neverHappened.push(request.key)
    this.#current = null
  }

  /** Counts the outcome, and sometimes resends the original request (`wish`) to check that the answer is the same. */
  #answered({ wish: request, key }: RetriedRequest, outcome: Outcome): void {
    const { random, findings } = this.#world
    this.counts[outcome.ok ? 'answered' : 'refused'] += 1
    if (isAuthRefusal(outcome)) this.counts['signed out'] += 1
    const firstOutcome = this.#firstOutcome
    this.#current = null
    this.#firstOutcome = outcome
    if (firstOutcome !== null && !isSameAnswer(firstOutcome, outcome))
      findings.report(`${key} got a different answer the second time`)
    if (key === null || firstOutcome !== null || this.isFinishing || random() > RESEND_RATE) return
    this.counts['asked again'] += 1
    this.#send(request, key)
  }

  #drawAny(key: string): ClientRequest | null {
    if (this.#walk !== null) return this.#walk.randomRequest()
    const dice = this.#world.random()
    if (dice < OFFICE_RATE) return this.#office.randomRequest(key)
    return dice < OFFICE_RATE + IPAM_RATE
      ? this.#ipam.randomRequest(key)
      : this.#drawWithRandomCaller(key)
  }

  #drawWithRandomCaller(key: string): ClientRequest | null {
    const command = this.#drawCoreCommand(key)
    return command === null ? null : { command, asker: randomCaller(this.#world, command) }
  }

  #drawCoreCommand(key: string): Command | null {
    // `roamerNetworkId` is the roamers' top network. `networkId` belongs to the single-address clients and is left alone.
    const { random, pick, networkId, roamerNetworkId, observer } = this.#world
    const { space } = observer.ledger
    const networks = space.networks.filter(({ id }) => id !== networkId)
    const network = pick(networks)
    const children = networks.filter(({ id }) => id !== roamerNetworkId)
    const live = space.allocations.filter(
      each => each.status === 'allocated' && each.networkId !== networkId,
    )
    if (network === undefined) return null
    const dice = random()
    if (dice < 0.5) return this.#create(network, key)
    if (dice < 0.65) return this.#release(pick(live))
    if (dice < 0.71) return this.#renew(pick(live))
    if (dice < 0.8) return this.#bulk(network, live, key)
    if (dice < 0.9) return this.#child(network)
    if (dice < 0.96) return this.#delete(pick(children))
    const holdHours = random() < 0.5 ? 1 : 0
    return { type: 'network.update', id: network.id, ifRevision: null, set: { holdHours } }
  }

  #create(network: Network, hostname: string): CreateAllocationCommand {
    return {
      type: 'allocation.create',
      networkId: network.id,
      place: this.#place(network),
      hostname,
      description: null,
      tags: [],
      ttlMs: this.#ttlMs(),
      ...this.#office.facts(),
    }
  }

  #place({ family, first, prefixLength }: Network): Place {
    const { random } = this.#world
    const dice = random()
    if (dice < 0.6) return { count: 1 }
    if (dice < 0.75) return { count: 2 + Math.floor(random() * 4) }
    const longer = 1 + Math.floor(random() * 3)
    if (dice < 0.9) return { prefixLength: Math.min(32, prefixLength + longer) }
    const size = 1 << (32 - prefixLength)
    return { ip: formatAddress(family, first + BigInt(Math.floor(random() * size))) }
  }

  #ttlMs(): number | null {
    const { random } = this.#world
    const dice = random()
    if (dice < 0.03) return LONG_LEASE_MS
    return dice < 0.4 ? null : 100 + Math.floor(random() * TTL_MS_MAX)
  }

  #ifRevision({ revision }: { readonly revision: number }): number | null {
    return this.#world.random() < 0.3 ? revision : null
  }

  #release(claim: Allocation | undefined): Command | null {
    if (claim === undefined) return null
    return { type: 'allocation.release', id: claim.id, ifRevision: this.#ifRevision(claim) }
  }

  #renew(claim: Allocation | undefined): Command | null {
    if (claim === undefined) return null
    const { id } = claim
    const ifRevision = this.#ifRevision(claim)
    return { type: 'allocation.renew', id, ifRevision, ttlMs: this.#ttlMs() }
  }

  #bulk(network: Network, live: readonly Allocation[], key: string): Command {
    const { random, pick } = this.#world
    const steps = Array.from({ length: 2 + Math.floor(random() * 5) }, (_, at) => {
      const claim = random() < 0.3 ? pick(live) : undefined
      if (claim === undefined) return this.#create(network, `${key}-${at}`)
      return { type: 'allocation.release', id: claim.id, ifRevision: null } as const
    })
    return { type: 'bulk', steps }
  }

  #child(parent: Network): Command {
    const { random } = this.#world
    const prefixLength = Math.min(31, parent.prefixLength + 1 + Math.floor(random() * 3))
    return {
      type: 'network.create',
      vrf: 'default',
      place: { parentId: parent.id, prefixLength },
      description: null,
      tags: [],
      holdHours: random() < 0.2 ? 1 : 0,
    }
  }

  #delete(child: Network | undefined): Command | null {
    if (child === undefined) return null
    return { type: 'network.delete', id: child.id, ifRevision: null }
  }
}

/** Whether the caller was refused for lack of authentication or permission. */
function isAuthRefusal(outcome: Outcome): boolean {
  return !outcome.ok && ['not-signed-in', 'not-permitted'].includes(outcome.refusal.code)
}

/** Compares outcomes except for the revision, which is the retry's own. Authorization is checked anew each time. */
function isSameAnswer(one: Outcome, other: Outcome): boolean {
  if (isAuthRefusal(one) || isAuthRefusal(other)) return true
  return isDeepStrictEqual({ ...one, revision: 0 }, { ...other, revision: 0 })
}
