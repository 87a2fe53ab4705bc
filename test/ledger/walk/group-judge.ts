// Checks that a group of networks keeps its identity only while everything that its aspect covers stays the same.
import { ok, strictEqual } from 'node:assert'
import {
  type GroupAspect,
  labelKeys,
  type Network,
  type NetworkGroup,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'

const ASPECTS: readonly GroupAspect[] = ['description', 'usage']

export class GroupJudge {
  readonly #seen = new WeakMap<NetworkGroup, string>()

  constructor(private readonly reads: Reads) {}

  /** @throws if a summary that was kept since the last call would be wrong now */
  check(): void {
    const { reads } = this
    const networkCount = reads.vrfs().reduce((sum, { id }) => sum + reads.plan.networkCount(id), 0)
    for (const aspect of ASPECTS) {
      const groups = [...reads.plan.networkGroups(aspect)]
      strictEqual(groups.flat().length, networkCount, `the ${aspect} groups have every network`)
      for (const group of groups) this.#checkGroup(aspect, group)
    }
  }

  #checkGroup(aspect: GroupAspect, group: NetworkGroup): void {
    const isCurrent = (network: Network): boolean => this.reads.network(network.id) === network
    ok(group.every(isCurrent), `a ${aspect} group has an outdated network`)
    const facts = group.map(one => (aspect === 'usage' ? this.#usage(one) : this.#description(one)))
    const text = JSON.stringify(facts, (_, value) =>
      typeof value === 'bigint' ? String(value) : value,
    )
    strictEqual(text, this.#seen.get(group) ?? text, `a ${aspect} group has changed unnoticed`)
    this.#seen.set(group, text)
  }

  #usage({ id }: Network): unknown[] {
    const { reads } = this
    return [
      reads.figures(id),
      (['address', 'run', 'block'] as const).map(kind => reads.claimCount(id, kind)),
      reads.plan.dhcpLeaseCount(id),
      [...(reads.tagUses().inNetwork(id) ?? [])].sort(),
    ]
  }

  #description(network: Network): unknown[] {
    const { reads } = this
    const labels = labelKeys.map(key => `${key}=${reads.plan.labelOf(network.id, key)}`)
    return [
      reads.vrf(network.vrfId)?.name,
      reads.plan.vlanOf(network)?.claim.name,
      reads.plan.rangesOf(network.id),
      labels.map(tag => [tag, reads.catalogue().tagNamed(tag)?.details?.title]),
    ]
  }
}
