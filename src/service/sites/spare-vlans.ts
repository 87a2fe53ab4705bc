// Decides whose a VLAN is that no network uses. In a pool that several sites share, only its label can say so.
import {
  isPoolOfSite,
  type Network,
  type NumberClaim,
  type NumberPool,
  type WantedLabel,
} from '../../ledger/index.js'
import { tagValue } from '../../lib/index.js'
import type { Reads } from '../../store/index.js'

/** Collects the unused VLANs of one pool that belong to the sites. It must be shown every VLAN of the pool. */
export class SpareVlans {
  readonly #labelled: NumberClaim[] = []
  readonly #unlabelled: NumberClaim[] = []
  #isShared: boolean

  constructor(
    private readonly pool: NumberPool,
    private readonly sites: readonly WantedLabel[],
  ) {
    this.#isShared = this.#isOtherSite(siteOf(pool))
  }

  /** @returns the networks that use the VLAN */
  note(claim: NumberClaim, { plan }: Reads): readonly Network[] {
    const networks = plan.networksInVlan(claim)
    const site = siteOf(claim)
    const labels = [site, ...networks.map(({ id }) => plan.labelOf(id, 'site'))]
    if (labels.some(label => this.#isOtherSite(label))) this.#isShared = true
    else if (networks.length === 0) (site === null ? this.#unlabelled : this.#labelled).push(claim)
    return networks
  }

  claims(): NumberClaim[] {
    const isOwnPool = !this.#isShared || this.sites.some(site => isPoolOfSite(this.pool, site))
    return isOwnPool ? [...this.#labelled, ...this.#unlabelled] : this.#labelled
  }

  #isOtherSite(label: string | null): boolean {
    return label !== null && !this.sites.some(site => site.matches(label))
  }
}

function siteOf({ details }: NumberClaim | NumberPool): string | null {
  return tagValue(details?.tags ?? [], 'site')
}
