// The VLAN pools of a new site: one for each pool that the source's networks use, in a layer-2 domain of their own.
import { type Entry, numberEntry, poolEntry } from '../../../export/index.js'
import type { Cidr, Network, NumberClaim, NumberPool } from '../../../ledger/index.js'
import type { Reads } from '../../../store/index.js'
import { allPages } from '../../all-pages.js'
import { contains } from '../../exports/selection.js'
import { SpareVlans } from '../../sites/spare-vlans.js'
import type { SiteNames } from './labels.js'

/** `source` is how the preview names the original. */
export type SourcedEntry = { readonly entry: Entry; readonly source: string }

/** `berlin-links` becomes `cologne-links`, and so does `links`. */
export function nameAtSite(name: string, { site, oldSites }: SiteNames): string {
  const old = oldSites.find(one => name.includes(one))
  return old === undefined ? `${site}-${name}` : name.replace(old, () => site)
}

export class SiteVlans {
  /** By the old pool's name. */
  readonly newNames = new Map<string, string>()

  constructor(
    private readonly pools: readonly NumberPool[],
    private readonly names: SiteNames,
  ) {
    for (const { name } of pools) {
      const wanted = pools.length === 1 ? names.site : nameAtSite(name, names)
      const isTaken = [...this.newNames.values()].includes(wanted)
      this.newNames.set(name, isTaken ? `${wanted}-${this.newNames.size + 1}` : wanted)
    }
  }

  /** A pool may be shared with other sites, whose VLANs stay behind. */
  *entries(reads: Reads, vrfId: number, sources: readonly Cidr[]): Generator<SourcedEntry | null> {
    const sites = this.names.oldSites.map(site => reads.plan.wantedLabel('site', site))
    const isCopied = (network: Network): boolean =>
      network.vrfId === vrfId && sources.some(source => contains(source, network))
    for (const old of this.pools) {
      const pool = this.newNames.get(old.name)
      const administrator = this.#domainOf(old)
      const entry = { ...poolEntry(old), pool, administrator, title: undefined }
      yield { entry, source: old.name }
      const copyOf = (claim: NumberClaim): SourcedEntry => ({
        entry: { ...numberEntry(old, claim), pool, holders: undefined },
        source: `${old.name}/${claim.value}`,
      })
      const spares = new SpareVlans(old, sites)
      for (const claim of allPages(page => reads.numberPage(old.id, page))) {
        const networks = spares.note(claim, reads)
        yield networks.some(isCopied) ? copyOf(claim) : null
      }
      for (const claim of spares.claims()) yield copyOf(claim)
    }
  }

  /** Pools of different domains may have the same numbers, so their copies stay apart too. */
  #domainOf({ administrator }: NumberPool): string | undefined {
    const first = this.pools.find(pool => pool.administrator === administrator)
    return first === this.pools[0] ? this.names.site : this.newNames.get(first?.name ?? '')
  }
}
