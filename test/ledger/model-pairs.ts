// Chooses the networks of a dual-stack host by comparing every pair. Part of the slow reference model.

import { isDeepStrictEqual } from 'node:util'
import type { Command, Network, Result, TransactionStep } from '../../src/ledger/index.js'
import { slugOf } from '../../src/lib/index.js'
import { note } from './model-cases.js'
import { usableNetworks } from './model-choice.js'
import type { ModelClaims } from './model-claims.js'
import type { ModelNumbers } from './model-numbers.js'
import { refuse } from './model-refused.js'
import { inheritedLabel } from './slow-choice.js'

type Step = Command<'allocation.create'>

/** Decides the steps of one transaction, in order. */
export class ModelPairs {
  #pending: { readonly first: Result; readonly network: Network | undefined } | null = null

  constructor(
    private readonly claims: ModelClaims,
    private readonly numbers: ModelNumbers,
    private readonly decidePlain: (command: Command) => Result,
  ) {}

  decide(step: Command, next: TransactionStep | undefined): Result {
    if (step.type !== 'allocation.create') return this.decidePlain(step)
    if (this.#pending !== null) {
      const second = this.#allocate(step, this.#pending.network)
      this.#checkOneLink([this.#pending.first, second])
      this.#pending = null
      return second
    }
    if (next?.type !== step.type || !isPair(step, next as Step)) return this.decidePlain(step)
    const partners = usableNetworks(this.claims, next as Step, this.decidePlain)
    const pairs = usableNetworks(this.claims, step, this.decidePlain).flatMap(one =>
      partners.map(other => [one, other] as const),
    )
    const pair =
      pairs.find(one => this.#shareVlan(...one)) ??
      pairs.find(one => one.every(({ subnet }) => !subnet?.vlanId) && this.#shareSite(...one))
    if (pair !== undefined && pair !== pairs[0]) note('a dual-stack host kept together')
    this.#pending = { first: this.#allocate(step, pair?.[0]), network: pair?.[1] }
    return this.#pending.first
  }

  #allocate(step: Step, network: Network | undefined): Result {
    if (network === undefined) return this.decidePlain(step)
    const { among: _, ...plain } = step
    return this.decidePlain({ ...plain, networkId: network.id })
  }

  #checkOneLink(results: readonly Result[]): void {
    const answers = results.filter(result => result.type === 'allocation')
    const [one, other] = answers.map(({ allocation }) =>
      this.claims.findNetwork(allocation.networkId),
    )
    if (!one || !other || answers.every(({ repeated }) => repeated)) return
    const hasNoVlans = !one.subnet?.vlanId && !other.subnet?.vlanId
    if (this.#shareVlan(one, other) || (hasNoVlans && this.#shareSite(one, other))) return
    refuse('dual-stack-split')
  }

  #shareVlan(one: Network, other: Network): boolean {
    if (!one.subnet?.vlanId || one.subnet.vlanId !== other.subnet?.vlanId) return false
    const vlan = this.numbers.vlan(one.subnet.vlanClaimId)
    const otherVlan = this.numbers.vlan(other.subnet.vlanClaimId)
    return vlan && otherVlan ? vlan.id === otherVlan.id : this.#shareSite(one, other)
  }

  #shareSite(one: Network, other: Network): boolean {
    const siteOf = (network: Network): string =>
      slugOf(inheritedLabel(network, 'site', this.claims.space.networks) ?? '')
    return siteOf(one) === siteOf(other)
  }
}

function isPair(one: Step, other: Step): boolean {
  const families = [one, other].map(step => 'count' in step.place && step.among?.filter?.family)
  const hostOf = ({ hostname, holder, among }: Step): object => ({
    ...among?.filter,
    family: null,
    hostname,
    holder,
  })
  return (
    families.includes(4) && families.includes(6) && isDeepStrictEqual(hostOf(one), hostOf(other))
  )
}
